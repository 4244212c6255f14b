---
- name: Stop ZooKeeper processes that systemd did not start
  ansible.builtin.command:
    argv: "{{ ['kill'] + _zookeeper_plan.server.foreign_pids }}"
  changed_when: true
  when: inventory_hostname in __zookeeper_steps.stop_foreign

- name: Wait for the unmanaged ZooKeeper processes to exit
  ansible.builtin.wait_for:
    path: "/proc/{{ item }}"
    state: absent
    timeout: "{{ zookeeper_stop_timeout }}"
  loop: "{{ _zookeeper_plan.server.foreign_pids }}"
  when: not ansible_check_mode and inventory_hostname in __zookeeper_steps.stop_foreign

- name: Plan the ZooKeeper server
  ansible.builtin.import_tasks: plan.yml

- name: Query the ensemble status
  lambdafs.cluster.zookeeper_info:
    servers: "{{ _zookeeper_queries }}"
    must_serve: "{{ ansible_play_hosts }}"
  register: _zookeeper_live
  run_once: true

- name: Record whether the server is an existing member and needs a restart
  ansible.builtin.set_fact:
    __zookeeper_is_established: "{{ inventory_hostname in __zookeeper_tier.established }}"
    __zookeeper_restart_pending: "{{ __zookeeper_serves and _zookeeper_plan.server.restart_reasons | length > 0 }}"

- name: Enable ZooKeeper, and start it on existing members
  ansible.builtin.systemd_service:
    name: zookeeper.service
    daemon_reload: true
    enabled: true
    state: >-
      {{ omit if not __zookeeper_is_established
         else 'restarted' if _zookeeper_plan.server.restart_reasons | length > 0 and not __zookeeper_serves
         else 'started' }}
  no_log: true # the unit's status has its Java options
  when:
    - inventory_hostname in __zookeeper_steps.start
    - not ansible_check_mode or _zookeeper_plan.server.unit_loaded

- name: Wait for the existing members to form a quorum
  ansible.builtin.include_tasks:
    file: wait.yml
    apply:
      tags: [zookeeper, service]
  vars:
    _zookeeper_condition: quorum
  run_once: true
  when: __zookeeper_steps.form_quorum

- name: Update the addresses of replaced members
  lambdafs.cluster.zookeeper_ensemble:
    host: "{{ hostvars[__zookeeper_member].__lambdafs_host.address | default('localhost') }}:{{ zookeeper_client_port }}"
    members: "{{ __zookeeper_steps.update_addresses }}"
    super_password_file: "{{ zookeeper_super_password_file }}"
    timeout: "{{ zookeeper_quorum_timeout }}"
  delegate_to: "{{ __zookeeper_member }}"
  run_once: true
  when: _zookeeper_live.quorum and __zookeeper_steps.update_addresses | length > 0

- name: Start new ZooKeeper servers
  ansible.builtin.include_tasks:
    file: new_member.yml
    apply:
      tags: [zookeeper, service]
  when: inventory_hostname in __zookeeper_steps.start_new

- name: Enable and start the metrics exporter
  ansible.builtin.systemd_service:
    name: zookeeper-exporter.service
    daemon_reload: true
    enabled: true
    state: "{{ 'restarted' if _zookeeper_plan.server.exporter_restart_reasons | length > 0 else 'started' }}"
  when:
    - inventory_hostname in __zookeeper_steps.start_exporter
    - not ansible_check_mode or _zookeeper_plan.server.exporter_loaded

- name: Stop and disable the metrics exporter if it is not needed
  ansible.builtin.systemd_service:
    name: zookeeper-exporter.service
    enabled: false
    state: stopped
  when: inventory_hostname in __zookeeper_steps.stop_exporter

- name: Wait until every server in the play accepts requests
  ansible.builtin.include_tasks:
    file: wait.yml
    apply:
      tags: [zookeeper, service]
  vars:
    _zookeeper_condition: serving
  run_once: true
  when: __zookeeper_steps.wait

- name: Restart the servers whose settings changed
  ansible.builtin.include_tasks:
    file: rolling_restart.yml
    apply:
      tags: [zookeeper, service]
  run_once: true
  when: __zookeeper_steps.restart | intersect(__zookeeper_tier.pending) | length > 0

- name: Add new servers to the ensemble
  lambdafs.cluster.zookeeper_ensemble:
    host: "{{ hostvars[__zookeeper_member].__lambdafs_host.address | default('localhost') }}:{{ zookeeper_client_port }}"
    members: "{{ __zookeeper_tier.joined | rejectattr('id', 'in', _zookeeper_live.member_ids) | map(attribute='line') }}"
    super_password_file: "{{ zookeeper_super_password_file }}"
    timeout: "{{ zookeeper_quorum_timeout }}"
  delegate_to: "{{ __zookeeper_member }}"
  run_once: true
  when:
    - _zookeeper_live.quorum and __zookeeper_steps.join
    - __zookeeper_tier.joined | lambdafs.cluster._server_problems | length == 0
