---
# Writes files on the control node, and changes nothing in AWS
- name: Check tags and limit
  ansible.builtin.import_playbook: plays/scope.yml
  vars:
    __scope:
      playbook: iam_policy
      hosts: [localhost]

- name: Generate the IAM policies of the deployment
  hosts: localhost
  connection: local
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  pre_tasks:
    - name: Check that no setting is ignored
      lambdafs.cluster._validate_sources:
  roles:
    - role: lambdafs.cluster.iam_policy
