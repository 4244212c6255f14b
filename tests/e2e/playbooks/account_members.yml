---
# account_lifecycle.yml, and the hosts that later plays would configure
- name: Create or update the resources
  ansible.builtin.import_playbook: account_lifecycle.yml

- name: Load the inventory
  ansible.builtin.import_playbook: ../../../playbooks/plays/vms.yml

- name: Report the hosts
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Print the hosts
      ansible.builtin.debug:
        msg: "hosts: {{ groups['aws_ec2'] | join(' ') }}"
