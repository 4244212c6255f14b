---
- name: Enable and start the metrics exporter
  ansible.builtin.systemd_service:
    name: zookeeper-exporter.service
    daemon_reload: true
    enabled: true
    state: "{{ 'restarted' if _zookeeper_server.exporter_restart_reasons | length > 0 else 'started' }}"
  when:
    - __zookeeper_use_exporter
    - not _zookeeper_server.exporter_settled or _zookeeper_server.exporter_restart_reasons | length > 0
    - not ansible_check_mode or _zookeeper_server.exporter_loaded

- name: Stop and disable the metrics exporter if it is not needed
  ansible.builtin.systemd_service:
    name: zookeeper-exporter.service
    enabled: false
    state: stopped
  when:
    - not __zookeeper_use_exporter
    - _zookeeper_server.exporter_loaded
