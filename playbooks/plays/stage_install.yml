---
- name: Load the inventory and host keys
  ansible.builtin.import_playbook: vms.yml

- name: Wait for SSH on new VMs
  ansible.builtin.import_playbook: wait_for_ssh.yml

# Before the checks, which read the data
- name: Mount the data volumes
  ansible.builtin.import_playbook: mount.yml

- name: Check the hosts of every tier
  ansible.builtin.import_playbook: check_hosts.yml

- name: Install the software of every tier
  ansible.builtin.import_playbook: install.yml
