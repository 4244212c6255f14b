---
# Runs on the control node
- name: Check that the monitoring files replace no other files
  ansible.builtin.assert:
    that: __deployment_metrics_foreign | length == 0
    fail_msg: "{{ __deployment_metrics_foreign | join('\n') }}"
    quiet: true
  vars:
    __deployment_metrics_foreign: >-
      {{ [__deployment_metrics_dir] | product(['prometheus.yml', 'alerts.yml', 'dashboard.json']) | map('path_join')
         | map('lambdafs.cluster._output_problems', 'deployment_metrics_dir') | flatten }}

- name: Create the directory for the monitoring files
  ansible.builtin.file:
    path: "{{ __deployment_metrics_dir }}"
    state: directory
    mode: "{{ omit if __deployment_metrics_dir is directory else '0700' }}"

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
