---
- name: Check tags and limit
  ansible.builtin.import_playbook: _scope.yml
  vars:
    __scope:
      playbook: teardown
      whole: teardown
      # The resources are removed through AWS, whatever the limit
      hosts: [localhost, all]

- name: Load the deployment state
  ansible.builtin.import_playbook: state.yml

- name: Tear down the deployment
  hosts: localhost
  connection: local
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  tags: [teardown]
  roles:
    - role: lambdafs.cluster.teardown
