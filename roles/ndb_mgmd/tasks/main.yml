---
- name: Deploy the NDB management servers
  any_errors_fatal: true
  block:
    - name: Run preflight checks
      ansible.builtin.import_tasks: preflight.yml
      tags: [ndb, preflight, install, configure, service, health]

    - name: Install the management server
      ansible.builtin.import_role:
        name: lambdafs.cluster.ndb_common
        tasks_from: install.yml
      vars:
        ndb_common_programs: [ndb_mgmd]
      tags: [ndb, install]

    - name: Configure and start the management servers
      ansible.builtin.import_tasks: run.yml
