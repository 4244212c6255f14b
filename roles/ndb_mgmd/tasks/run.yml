---
# The phases after preflight and install
- name: Plan the management server unless its plan is current
  ansible.builtin.include_tasks:
    file: inspect.yml
    apply:
      tags: [ndb, configure, service, health]
  when: not (_ndb_mgmd_state_is_current | default(false) and _ndb_mgmd_plan.is_current | default(false))
  tags: [ndb, configure, service, health]

- name: End the role if all management servers are up to date
  ansible.builtin.meta: end_role
  when: __ndb_mgmd_steps.values() is not any
  tags: [ndb, service]

- name: Configure the management servers
  tags: [ndb, configure]
  block:
    - name: Write the management server's systemd units, scripts and directories
      lambdafs.cluster._vm_files:
        record: true
        files: "{{ _ndb_mgmd_plan.files }}" # __ndb_mgmd_files, rendered
      when: inventory_hostname in __ndb_mgmd_steps.configure and _ndb_mgmd_plan.files | length > 0

    - name: Write config.ini unless the cluster already runs with it
      ansible.builtin.include_tasks: config.yml
      vars:
        __ndb_mgmd_reload: false
      when: __ndb_mgmd_steps.values() is any

    - name: Save a copy of the configuration
      ansible.builtin.import_tasks: save_config.yml

- name: Report the changes that restart the data nodes
  ansible.builtin.debug:
    msg: "{{ __ndb_mgmd_configuration.report }}"
  run_once: true
  when: __ndb_mgmd_configuration.report | default([]) | length > 0
  tags: [ndb, configure, service]

- name: Start, reload or restart the management servers as needed
  ansible.builtin.include_tasks:
    file: service.yml
    apply:
      tags: [ndb, service]
  tags: [ndb, service]

- name: Check management server health
  ansible.builtin.include_tasks:
    file: health.yml
    apply:
      tags: [ndb, health]
  when: __ndb_mgmd_steps.values() is any
  tags: [ndb, health]
