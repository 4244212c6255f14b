---
# Runs on the control node
- name: Create the directory for the monitoring files
  ansible.builtin.file:
    path: "{{ __deployment_metrics_dir }}"
    state: directory
    mode: "0700"

- name: Write the Prometheus configuration and alerting rules
  ansible.builtin.template:
    src: "{{ item }}.j2"
    dest: "{{ __deployment_metrics_dir }}/{{ item }}"
    mode: "0644"
  loop: [prometheus.yml, alerts.yml]

- name: Write the Grafana dashboard
  ansible.builtin.copy:
    src: dashboard.json
    dest: "{{ __deployment_metrics_dir }}/dashboard.json"
    mode: "0644"
