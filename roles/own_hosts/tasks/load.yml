---
- name: Check that nothing is in the way on the hosts
  ansible.builtin.assert:
    that: _own_hosts_plan.problems | length == 0
    fail_msg: "{{ _own_hosts_plan.problems | join('\n') }}"
    quiet: true

- name: Check that site.yml has set up every host
  ansible.builtin.assert:
    that: _own_hosts_plan.undeployed | length == 0
    fail_msg: >-
      The deployment {{ lambdafs_cluster_name }} has not set up {{ _own_hosts_plan.undeployed | join(', ') }} for all of
      their groups, expected that before {{ __lambdafs_scope.playbook }}.yml: run site.yml first, or correct lambdafs_cluster_name
    quiet: true
  when: __lambdafs_scope.playbook != 'site'

- name: Warn that hosts which are not set up count as down
  ansible.builtin.debug:
    msg: >-
      {{ item.key }} is not set up as {{ item.value | join(', ') }}, so {{ __lambdafs_scope.playbook }}.yml continues without
      it. To set it up, run site.yml
  loop: "{{ _own_hosts_plan.down | dict2items }}"
  loop_control:
    label: "{{ item.key }}"

- name: Warn that no firewall protects ZooKeeper and NDB
  ansible.builtin.debug:
    msg: >-
      {{ _own_hosts_plan.exposure | first
         | default('lambdafs_firewall is false, so whoever reaches the hosts of ZooKeeper and NDB can change all metadata') }}
  when:
    - __lambdafs_scope.playbook == 'site' and not lambdafs_firewall | bool
    - (_own_hosts_plan.undeployed + _own_hosts_plan.exposure) | length > 0
