---
# On the control node. Sets _state_unfinished
- name: List the resources that record unfinished operations
  lambdafs.cluster.aws_deployment_info:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_cluster_name }}"
    project: "{{ lambdafs_project }}"
    kinds: "{{ __state_unlisted_kinds }}"
  register: __state_listed
  # status.yml still queries the servers, and reports the failure of its own listing
  failed_when: __state_listed is failed and __lambdafs_scope.playbook != 'status'
  when: __state_unlisted_kinds | length > 0

- name: Query the SQL nodes for an unfinished restore
  lambdafs.cluster._ndb_marks_info:
    login_socket: "{{ hostvars[item].ndb_sql_socket | default(omit) }}"
    data_dir: "{{ hostvars[item].ndb_sql_data_dir | default(omit) }}"
    account: "{{ lambdafs_ndb_user }}"
  connection: ssh
  delegate_to: "{{ item }}"
  become: true
  loop: "{{ __lambdafs_ndb_managers + __lambdafs_ndb_sql_vms if __state_queries_ndb else [] }}"
  register: __state_marks

- name: Decide what to do about unfinished operations
  ansible.builtin.set_fact:
    _state_unfinished: >-
      {{ __lambdafs_scope
         | lambdafs.cluster._unfinished_plan(__state_evidence, __state_settings, _state_checkpoint | default('only'),
                                             __state_may_restart, __lambdafs_run_databases, __lambdafs_given_databases) }}

- name: End the role if no operation is unfinished
  ansible.builtin.meta: end_role
  when: not (_state_unfinished.refusal or _state_unfinished.notice)

- name: Check that no unfinished operation prevents this run
  ansible.builtin.assert:
    that: _state_unfinished.refusal | length == 0
    fail_msg: "{{ _state_unfinished.refusal }}"
    quiet: true

- name: Report the unfinished operations
  ansible.builtin.debug:
    msg: "{{ _state_unfinished.notice }}"
  when: _state_unfinished.notice | length > 0 and __lambdafs_scope.playbook != 'status'
