---
- name: Check that every data node and SQL node was reached
  ansible.builtin.assert:
    that: __backup_absent_hosts | length == 0
    fail_msg: >-
      {{ __backup_absent_hosts | join(', ') }} cannot be reached or does not run, expected all data nodes and SQL nodes
      for a restore: start them with playbooks/start.yml. Nothing was changed.
    quiet: true

- name: Check that the file systems use the databases of the backup
  ansible.builtin.assert:
    that: __backup_database_problem | length == 0
    fail_msg: "{{ __backup_database_problem }}"
    quiet: true
  vars:
    __backup_database_problem: >-
      {{ _backup_source.ndb
         | lambdafs.cluster._restored_database_problem(__lambdafs_run_databases, __lambdafs_given_databases) }}
  when: not __backup_is_drill

- name: Query the SQL nodes
  connection: ssh
  become: true
  block:
    - name: Drop the databases of an interrupted restore drill
      lambdafs.cluster._ndb_tables:
        state: absent
        prefix: "{{ __backup_drill_prefix }}"
        databases: "{{ _backup_source.ndb.databases }}"
        login_socket: "{{ backup_ndb_sql_socket }}"
        job: "{{ __backup_run }}-leftovers"
      delegate_to: "{{ __backup_sql.host }}"

    - name: Check that the cluster can hold the backup
      lambdafs.cluster._ndb_restore_info:
        connectstring: "{{ item.connectstring }}"
        login_socket: "{{ backup_ndb_sql_socket }}"
        backup: "{{ _backup_source.ndb }}"
        drill: "{{ __backup_is_drill }}"
        databases: "{{ item.databases }}"
        deployments: "{{ item.deployments }}"
      delegate_to: "{{ item.host }}"
      loop: "{{ __backup_sql_nodes }}"
      loop_control:
        label: "{{ item.host }}"
      register: __backup_targets

- name: Check that the NameNodes of λFS can be blocked
  ansible.builtin.assert:
    that: __lambdafs_kubeconfig is file
    fail_msg: >-
      {{ __lambdafs_kubeconfig }} is missing, expected it to keep NameNodes from starting during the restore: write it with
      site.yml --tags eks, or add -e lambdafs_eks=false if the deployment has no EKS cluster. Nothing was changed.
    quiet: true
  when: lambdafs_eks | bool and not __backup_is_drill

- name: Report an interrupted restore
  ansible.builtin.debug:
    msg: "An earlier restore was interrupted. {{ __backup_advice.dropped }}"
  when: __backup_target.restoring
