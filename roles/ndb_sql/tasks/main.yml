---
- name: Deploy the NDB SQL nodes
  any_errors_fatal: true
  block:
    - name: Run preflight checks
      ansible.builtin.import_tasks: preflight.yml
      tags: [ndb, preflight, install, configure, service, health]

    # Not in preflight.yml, because site.yml generates the password after that
    - name: Check the length of the database password
      ansible.builtin.assert:
        that: ansible_check_mode or ndb_sql_password | length >= 8
        fail_msg: ndb_sql_password has fewer than 8 characters, expected more; the playbooks generate one
        quiet: true
      run_once: true
      no_log: true
      tags: [ndb, preflight, install, configure, service, health]

    - name: Install the MySQL server binary
      ansible.builtin.import_role:
        name: lambdafs.cluster.ndb_common
        tasks_from: install.yml
      vars:
        ndb_common_programs: [mysqld]
      tags: [ndb, install]

    - name: Configure and start the SQL nodes
      ansible.builtin.import_tasks: run.yml
