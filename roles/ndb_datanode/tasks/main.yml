---
- name: Deploy the NDB data nodes
  any_errors_fatal: true
  block:
    - name: Run preflight checks
      ansible.builtin.import_tasks: preflight.yml
      tags: [ndb, preflight, install, configure, service, health]

    - name: Install the data node binary
      ansible.builtin.import_role:
        name: lambdafs.cluster.ndb_common
        tasks_from: install.yml
      vars:
        ndb_common_programs: [ndbmtd]
      tags: [ndb, install]

    - name: Configure and start the data nodes
      ansible.builtin.import_tasks: start.yml

    - name: Wait for the data nodes and finish pending restarts
      ansible.builtin.import_tasks: finish.yml
