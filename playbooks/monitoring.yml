---
# Day 2: exposes metrics for your own Prometheus
- name: Check tags and limit
  ansible.builtin.import_playbook: plays/scope.yml
  vars:
    __scope:
      playbook: monitoring
      whole: monitoring
      hosts: [localhost]

- name: Load the deployment state
  ansible.builtin.import_playbook: plays/state.yml
  vars:
    state_lock: false

- name: Apply the deadline
  ansible.builtin.import_playbook: plays/stop_after.yml

- name: Load the inventory and host keys
  ansible.builtin.import_playbook: plays/vms.yml

- name: Set up the metrics of the VMs
  hosts: all
  become: true
  become_user: root
  strategy: ansible.builtin.linear
  any_errors_fatal: false
  gather_facts: false
  tags: [monitoring]
  roles:
    - role: lambdafs.cluster.deployment_metrics
      when: inventory_hostname in __lambdafs_hosts

- name: Write the files for Prometheus and Grafana
  hosts: localhost
  connection: local
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  tags: [monitoring]
  tasks:
    - name: Write the monitoring files
      ansible.builtin.import_role:
        name: lambdafs.cluster.deployment_metrics
        tasks_from: files.yml
