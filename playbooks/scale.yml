---
# Day 2: resizes the Auto Scaling groups (-e lambdafs_client_count=...) and configures new VMs
- name: Check tags and limit
  ansible.builtin.import_playbook: plays/scope.yml
  vars:
    __scope:
      playbook: scale
      parts: [scaling, configure, driver]
      skippable: [scaling]
      internal: [health, install, namenodes, preflight, service]
      hosts: [localhost]

- name: Prepare the cost report of a failed run
  ansible.builtin.import_playbook: plays/cost_report.yml

- name: Run the preflight checks
  ansible.builtin.import_playbook: plays/preflight.yml

- name: Load the deployment state
  ansible.builtin.import_playbook: plays/state.yml

- name: Check for unfinished operations
  ansible.builtin.import_playbook: plays/unfinished.yml
  vars:
    _state_checkpoint: first

- name: Resize the Auto Scaling groups
  hosts: localhost
  connection: local
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  tags: [scaling]
  roles:
    - role: lambdafs.cluster.aws_scaling
  post_tasks:
    - name: Record the sizing of the Auto Scaling groups
      ansible.builtin.import_role:
        name: lambdafs.cluster.state
        tasks_from: sizing.yml
      vars:
        _state_sizing_stage: scaling
    - name: Refresh the inventory
      ansible.builtin.import_role:
        name: lambdafs.cluster.members
        tasks_from: refresh.yml

- name: Load the inventory and host keys
  ansible.builtin.import_playbook: plays/vms.yml

- name: Check that no restore is unfinished
  ansible.builtin.import_playbook: plays/unfinished.yml
  vars:
    _state_checkpoint: second

- name: Check the software of the drivers
  ansible.builtin.import_playbook: plays/software.yml
  tags: [configure, driver]

- name: Set up the file systems
  ansible.builtin.import_playbook: plays/drivers.yml

- name: Save the deployment state
  ansible.builtin.import_playbook: plays/share.yml
