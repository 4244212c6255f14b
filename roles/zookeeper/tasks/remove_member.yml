---
# Removes zookeeper_leaving_hosts from the ensemble. Only then is it safe to stop or terminate them
- name: Check that the hosts to remove are in zookeeper_hosts
  ansible.builtin.assert:
    that: zookeeper_leaving_hosts | difference(zookeeper_hosts) | length == 0
    fail_msg: >-
      zookeeper_leaving_hosts holds {{ zookeeper_leaving_hosts | difference(zookeeper_hosts) | join(', ') }},
      expected only hosts in zookeeper_hosts: use zookeeper_leaving_ids for servers that are not in the inventory
    quiet: true
  run_once: true
  tags: [zookeeper, preflight, service]

- name: Check that the remaining hosts form a valid ensemble
  ansible.builtin.assert:
    that: __zookeeper_remaining | lambdafs.cluster._server_problems | length == 0
    fail_msg: >-
      without {{ zookeeper_leaving_hosts | join(', ') }}:
      {{ __zookeeper_remaining | lambdafs.cluster._server_problems | join('; ') }}
    quiet: true
  run_once: true
  tags: [zookeeper, preflight, service]

- name: Wait until every remaining server accepts requests
  lambdafs.cluster.zookeeper_info:
    servers: "{{ _zookeeper_queries }}"
    wait_for: serving
    must_serve: "{{ __zookeeper_remaining | map(attribute='name') }}"
    timeout: "{{ zookeeper_quorum_timeout }}"
  delegate_to: "{{ __zookeeper_remaining | map(attribute='name') | first }}"
  register: _zookeeper_live
  failed_when: false # the next task reports a failure
  run_once: true
  tags: [zookeeper, preflight, service]

- name: Fail if the wait timed out
  ansible.builtin.import_tasks: failed_wait.yml
  run_once: true
  tags: [zookeeper, preflight, service]

- name: Remove the servers from the ensemble
  lambdafs.cluster.zookeeper_ensemble:
    host: "{{ (__zookeeper_remaining | first).host }}:{{ zookeeper_client_port }}"
    ids: >-
      {{ __zookeeper_servers | selectattr('name', 'in', zookeeper_leaving_hosts) | map(attribute='id')
         | union(zookeeper_leaving_ids) }}
    state: absent
    super_password_file: "{{ zookeeper_super_password_file }}"
    timeout: "{{ zookeeper_quorum_timeout }}"
  delegate_to: "{{ __zookeeper_remaining | map(attribute='name') | first }}"
  run_once: true
  tags: [zookeeper, service]

- name: Stop and disable the removed servers
  ansible.builtin.systemd_service:
    name: "{{ item }}"
    enabled: false
    state: stopped
  no_log: true # the unit's status has its Java options
  loop: [zookeeper-exporter.service, zookeeper.service]
  when: inventory_hostname in zookeeper_leaving_hosts
  tags: [zookeeper, service]

- name: Wait until every remaining member is in sync
  lambdafs.cluster.zookeeper_info:
    servers: "{{ _zookeeper_queries | rejectattr('name', 'in', zookeeper_leaving_hosts) }}"
    wait_for: synced
    timeout: "{{ zookeeper_quorum_timeout }}"
  delegate_to: "{{ __zookeeper_remaining | map(attribute='name') | first }}"
  register: _zookeeper_live
  failed_when: false # the next task reports a failure
  run_once: true
  tags: [zookeeper, health]

- name: Fail if the wait timed out
  ansible.builtin.import_tasks: failed_wait.yml
  run_once: true
  tags: [zookeeper, health]
