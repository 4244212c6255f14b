---
- name: Check that the new server can start safely
  ansible.builtin.assert:
    that: __zookeeper_problems | length == 0
    fail_msg: "{{ __zookeeper_problems | join('\n') }}"
    quiet: true
  vars:
    __zookeeper_problems: >-
      {{ _zookeeper_plan.server | lambdafs.cluster._zookeeper_join_problems(_zookeeper_live, __zookeeper_given) }}
    __zookeeper_given:
      id: "{{ _zookeeper_plan.id }}"
      data_dir: "{{ zookeeper_data_dir }}"
      log_dir: "{{ zookeeper_data_log_dir }}"
      absent: "{{ zookeeper_hosts | difference(ansible_play_hosts) }}"
      mixed_data: "{{ __zookeeper_tier.mixed_data }}"

- name: Write the initial member list
  lambdafs.cluster._zookeeper_config:
    path: "{{ zookeeper_conf_dir }}/zoo.cfg"
    settings: "{{ _zookeeper_plan.settings }}"
    server_id: "{{ _zookeeper_plan.id }}"
    data_log_dir: "{{ zookeeper_data_log_dir }}"
    super_password_file: "{{ zookeeper_super_password_file }}"
    owner: "{{ _zookeeper_plan.owner.owner }}"
    group: "{{ _zookeeper_plan.owner.group }}"
    members: "{{ __zookeeper_tier.initial_members[inventory_hostname] }}"
  register: __zookeeper_initial_members

- name: Start the new ZooKeeper server
  ansible.builtin.systemd_service:
    name: zookeeper.service
    state: >-
      {{ 'restarted' if _zookeeper_plan.server.running
         and (__zookeeper_initial_members is changed or _zookeeper_plan.server.restart_reasons | length > 0) else 'started' }}
  no_log: true # the unit's status has its Java options
  when: not ansible_check_mode or _zookeeper_plan.server.unit_loaded
