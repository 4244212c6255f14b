---
# The phases after preflight and install
- name: Gather the host states if they are not current
  ansible.builtin.include_tasks:
    file: inspect.yml
    apply:
      tags: [ndb, configure, service, health]
  when: not __ndb_mgmd_is_inspected
  tags: [ndb, configure, service, health]

- name: Configure the management servers
  tags: [ndb, configure]
  block:
    - name: Write the management server's systemd units, scripts and directories
      lambdafs.cluster.vm_files:
        files: "{{ __ndb_mgmd_files }}"
      register: __ndb_mgmd_written
      when: __ndb_mgmd_files | lambdafs.cluster.differing_files(_ndb_common_server.fingerprints) | length > 0

    - name: Write config.ini unless the cluster already runs with it
      ansible.builtin.include_tasks: config.yml
      vars:
        __ndb_mgmd_reload: false
      when: __ndb_mgmd_steps.values() is any

    - name: Save a copy of the configuration
      ansible.builtin.import_tasks: save_config.yml

- name: End the role if all management servers are up to date
  ansible.builtin.meta: end_role
  when: __ndb_mgmd_steps.values() is not any
  tags: [ndb, service]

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
