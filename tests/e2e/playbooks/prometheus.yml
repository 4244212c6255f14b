---
# The user's own Prometheus on a VM that reaches all others, as described in docs/monitoring.md
- name: Monitor the deployment
  hosts: ndb_mgmd
  become: true
  gather_facts: false
  tasks:
    - name: Install Debian's Prometheus
      ansible.builtin.apt:
        name: prometheus
        install_recommends: false

    - name: Copy the files that monitoring.yml has written
      ansible.builtin.copy:
        src: "{{ lambdafs_state_dir }}/monitoring/{{ item }}"
        dest: /etc/prometheus/
        mode: "0644"
      loop: [prometheus.yml, alerts.yml]

    - name: Validate the files
      ansible.builtin.command:
        argv: [promtool, check, config, /etc/prometheus/prometheus.yml]
      changed_when: false

    - name: Load the files into Prometheus
      ansible.builtin.systemd_service:
        name: prometheus
        state: restarted
