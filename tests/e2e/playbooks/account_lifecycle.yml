---
# A deployment's AWS resources, without the software on its VMs
- name: Check the account
  hosts: localhost
  connection: local
  gather_facts: false
  roles:
    - role: lambdafs.cluster.preflight

- name: Create or update the resources
  ansible.builtin.import_playbook: ../../../playbooks/plays/provision.yml
