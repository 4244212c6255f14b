---
# The leader is looked up before each restart: it may have changed since the last one
- name: Select the next server to restart
  ansible.builtin.set_fact:
    __zookeeper_restarted: "{{ __zookeeper_restarted + [__zookeeper_not_restarted | first] }}"
  vars:
    __zookeeper_not_restarted: >-
      {{ _zookeeper_live.restart_order | select('in', __zookeeper_tier.pending | difference(__zookeeper_restarted)) }}

- name: Restart the selected ZooKeeper server
  ansible.builtin.systemd_service:
    name: zookeeper.service
    state: restarted
  no_log: true # the unit's status has its Java options
  delegate_to: "{{ __zookeeper_restarted | last }}"

- name: Wait until every member is in sync
  ansible.builtin.include_tasks: wait.yml
  vars:
    _zookeeper_condition: synced
