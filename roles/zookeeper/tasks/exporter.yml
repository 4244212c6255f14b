---
- name: Enable and start the metrics exporter
  ansible.builtin.systemd_service:
    name: zookeeper-exporter.service
    daemon_reload: true
    enabled: true
    state: "{{ 'restarted' if _zookeeper_server.exporter_restart_reasons | length > 0 else 'started' }}"
  when:
    - inventory_hostname in __zookeeper_steps.start_exporter
    - not ansible_check_mode or _zookeeper_server.exporter_loaded

- name: Stop and disable the metrics exporter if it is not needed
  ansible.builtin.systemd_service:
    name: zookeeper-exporter.service
    enabled: false
    state: stopped
  when: inventory_hostname in __zookeeper_steps.stop_exporter
