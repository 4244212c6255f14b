---
# The phases after preflight and install
- name: Gather the SQL node state
  ansible.builtin.import_tasks: inspect.yml
  tags: [ndb, configure, service, health]

- name: Configure the SQL nodes
  tags: [ndb, configure]
  block:
    - name: Write my.cnf and the SQL node's systemd unit
      lambdafs.cluster.vm_files:
        files: "{{ __ndb_sql_files }}"
      register: __ndb_sql_written
      when: __ndb_sql_files | lambdafs.cluster.differing_files(_ndb_common_server.fingerprints) | length > 0

    - name: Configure AppArmor for mysqld
      ansible.builtin.include_tasks: apparmor.yml
      when: _ndb_common_server.apparmor_profiles.mysqld | length > 0

    - name: Prepare the data directory of a stopped SQL node
      ansible.builtin.include_tasks: data_dir.yml
      when: not _ndb_sql_service.running

- name: Start or restart the SQL nodes
  tags: [ndb, service]
  block:
    - name: Refresh the SQL node state after the changes
      ansible.builtin.include_tasks:
        file: inspect.yml
        apply:
          tags: [ndb, service]
      when: __ndb_sql_written is defined and __ndb_sql_written is changed

    # A server that fails at every start counts as running most of the time
    - name: Inspect the running SQL node
      ansible.builtin.include_tasks:
        file: query.yml
        apply:
          tags: [ndb, service]
      when: _ndb_sql_service.running

    - name: Start the SQL nodes that are not running
      ansible.builtin.include_tasks: start.yml
      when: inventory_hostname in __ndb_sql_steps.start

    - name: Restart SQL nodes with changed settings, one at a time
      ansible.builtin.include_tasks:
        file: restart.yml
        apply:
          tags: [ndb, service]
      loop: "{{ __ndb_sql_steps.restart }}"
      loop_control:
        loop_var: __ndb_sql_restarted

    - name: Create or update the file system account
      ansible.builtin.import_tasks: account.yml

- name: Check SQL node health
  ansible.builtin.include_tasks:
    file: health.yml
    apply:
      tags: [ndb, health]
  when: __ndb_sql_steps.values() is any
  tags: [ndb, health]
