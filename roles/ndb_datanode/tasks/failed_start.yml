---
- name: Record why the data nodes cannot start
  ansible.builtin.set_fact:
    __ndb_datanode_failure:
      hosts: "{{ __ndb_datanode_unstarted | map(attribute='inventory_hostname') }}"
      text: "{{ __ndb_datanode_unstarted | map(attribute='__ndb_datanode_start.msg') | join(' ') }}"
      is_rollout: "{{ _ndb_datanode_cluster.outdated_ids | length > 0 }}"

- name: Report why the data nodes cannot start
  ansible.builtin.debug:
    msg: "{{ __ndb_datanode_failure.text }}"
  run_once: true

- name: Restore the previous configuration
  ansible.builtin.include_role:
    name: lambdafs.cluster.ndb_mgmd
    tasks_from: roll_back.yml
  when: __ndb_datanode_failure.is_rollout

- name: Fail if no change of the configuration can be undone
  ansible.builtin.fail:
    msg: "{{ __ndb_datanode_failure.text }} Fix the cause and run again."
  when: ndb_mgmd_undone_changes | default([]) | length == 0 or not __ndb_datanode_failure.is_rollout
  run_once: true

- name: Restart the failed data nodes
  ansible.builtin.include_tasks: roll_back_round.yml
  vars:
    __ndb_datanode_undone_ids: >-
      {{ __ndb_datanode_failure.hosts | map('extract', hostvars, ['_ndb_datanode_plan', 'id']) }}

- name: Restart the data nodes that have the new configuration
  ansible.builtin.include_tasks: roll_back_round.yml
  loop: "{{ _ndb_datanode_cluster.outdated_ids | lambdafs.cluster._restart_rounds(_ndb_datanode_cluster.node_groups) }}"
  loop_control:
    loop_var: __ndb_datanode_undone_ids

- name: Fail after the rollback
  ansible.builtin.fail:
    msg: >-
      {{ __ndb_datanode_failure.text }} All data nodes run with the previous configuration again, without these changes:
      {{ ndb_mgmd_undone_changes | join('; ') }}. Correct or remove the settings that caused them.
  run_once: true
