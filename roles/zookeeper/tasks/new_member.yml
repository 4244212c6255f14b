---
- name: Check that the new server can start safely
  ansible.builtin.assert:
    that: __zookeeper_failed_checks | length == 0
    fail_msg: "{{ inventory_hostname }}: {{ __zookeeper_failed_checks | join('; ') }}"
    quiet: true
  vars:
    __zookeeper_failed_checks: "{{ __zookeeper_checks | rejectattr('ok') | map(attribute='message') }}"
    __zookeeper_checks:
      - ok: "{{ _zookeeper_live.quorum or zookeeper_hosts | difference(ansible_play_hosts) | length == 0 }}"
        message: >-
          there is no quorum and {{ zookeeper_hosts | difference(ansible_play_hosts) | join(', ') }} are not in this run,
          expected all servers at a first start: run without --limit
      - ok: "{{ _zookeeper_live.quorum or not __zookeeper_plan.mixed_data }}"
        message: >-
          there is no quorum and only some of the new servers hold data, expected data on
          all or none: start with one server in zookeeper_hosts that holds data, and add the others afterwards
      - ok: >-
          {{ not _zookeeper_live.quorum or _zookeeper_server.data.blank or _zookeeper_server.configuration.members | length > 0
             or _zookeeper_own.id in _zookeeper_live.member_ids }}
        message: >-
          {{ zookeeper_data_dir }} holds data of another ensemble, expected none on a server that joins:
          move {{ zookeeper_data_dir }}/version-2 and {{ zookeeper_data_log_dir }}/version-2 away

- name: Write the initial member list
  lambdafs.cluster.zookeeper_config:
    path: "{{ zookeeper_conf_dir }}/zoo.cfg"
    settings: "{{ __zookeeper_settings }}"
    server_id: "{{ _zookeeper_own.id }}"
    data_log_dir: "{{ zookeeper_data_log_dir }}"
    super_password_file: "{{ zookeeper_super_password_file }}"
    owner: "{{ __zookeeper_owner }}"
    group: "{{ __zookeeper_owner_group }}"
    members: "{{ __zookeeper_plan.initial_members[inventory_hostname] }}"
  register: __zookeeper_initial_members

- name: Start the new ZooKeeper server
  ansible.builtin.systemd_service:
    name: zookeeper.service
    state: >-
      {{ 'restarted' if _zookeeper_server.running
         and (__zookeeper_initial_members is changed or _zookeeper_server.restart_reasons | length > 0) else 'started' }}
  when: not ansible_check_mode or _zookeeper_server.unit_loaded
