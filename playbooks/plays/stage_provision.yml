---
- name: Provision the AWS resources
  ansible.builtin.import_playbook: provision.yml

- name: Update the operators' SSH keys
  ansible.builtin.import_playbook: operator_keys.yml

- name: Resize VMs and file systems
  ansible.builtin.import_playbook: resize.yml

- name: Stop the NameNodes of surplus deployments
  ansible.builtin.import_playbook: prune.yml
