---
- name: Query whether the HopsFS database is formatted
  lambdafs.cluster._hopsfs_namespace_info:
    login_socket: "{{ hopsfs_namenode_ndb_sql_socket }}"
    database: "{{ driver_vm_database }}"
  register: __hopsfs_namenode_namespace
  delegate_to: "{{ hopsfs_namenode_ndb_sql_hosts | first }}"
  when: not __hopsfs_namenode_service.running and not ansible_check_mode

- name: Check that the HopsFS database is formatted
  ansible.builtin.assert:
    that: __hopsfs_namenode_namespace.formatted
    fail_msg: >-
      database {{ driver_vm_database }} is not formatted, expected a file system in it before a NameNode starts:
      run the format entry point of the role file_system first
    quiet: true
  when: not __hopsfs_namenode_service.running and not ansible_check_mode

- name: Check that no NameNode is running outside systemd
  ansible.builtin.wait_for:
    host: "{{ private_ip_address }}"
    port: "{{ __hopsfs_namenode_port }}"
    state: stopped
    timeout: 1
    msg: >-
      a process listens on {{ private_ip_address }}:{{ __hopsfs_namenode_port }} but hopsfs-namenode.service is not running,
      expected the port to be free: stop it with {{ driver_vm_hadoop_home }}/bin/hdfs --daemon stop namenode
  when: not __hopsfs_namenode_service.running and not ansible_check_mode

- name: Record whether the NameNode needs a restart
  ansible.builtin.set_fact:
    __hopsfs_namenode_restart_pending: >-
      {{ __hopsfs_namenode_service.restart_reasons | length > 0
         or __hopsfs_namenode_service.running and __hopsfs_namenode_is_stale }}
    _hopsfs_namenode_had_stale_cache: "{{ __hopsfs_namenode_is_stale }}"
  vars:
    # Whether HopsFS was formatted since the NameNode started, so that its caches hold the erased file system
    __hopsfs_namenode_is_stale: >-
      {{ __hopsfs_namenode_formats | length > 0
         or 'hopsfs' in hostvars['localhost']._state_unfinished.stale_caches | default([]) }}
    __hopsfs_namenode_formats: >-
      {{ groups['driver_hopsfs'] | default([]) | map('extract', hostvars, '_file_system_formatted') | select('defined') }}

- name: Enable and start the NameNode
  ansible.builtin.systemd_service:
    name: hopsfs-namenode.service
    daemon_reload: true
    enabled: true
    state: started
  no_log: true # the unit's status has its Java options
  when: not ansible_check_mode or __hopsfs_namenode_service.loaded

- name: Wait for newly started NameNodes to accept connections
  ansible.builtin.include_tasks:
    file: wait.yml
    apply:
      tags: [driver, service]
  when: not __hopsfs_namenode_service.running

- name: Restart reconfigured NameNodes one at a time
  ansible.builtin.include_tasks:
    file: restart.yml
    apply:
      tags: [driver, service]
  loop: "{{ __hopsfs_namenode_pending }}"
  loop_control:
    loop_var: __hopsfs_namenode_restarted
