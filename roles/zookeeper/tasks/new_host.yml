---
- name: Check that the remaining members have a quorum for the replaced ones
  ansible.builtin.assert:
    that: __zookeeper_problems | length == 0
    fail_msg: "{{ __zookeeper_problems | join('\n') }}"
    quiet: true
  vars:
    __zookeeper_problems: >-
      {{ ansible_play_hosts | lambdafs.cluster._host_variables(hostvars, {'plan': '_zookeeper_plan'})
         | lambdafs.cluster._zookeeper_replacement_problems }}

- name: Check the missing packages and the version of the distribution's ZooKeeper
  ansible.builtin.include_tasks: package_lists.yml
  when: _zookeeper_plan.packages | length > 0
