---
# -e awx_project_url=…; needs the collection awx.awx
- name: Check tags and limit
  ansible.builtin.import_playbook: plays/scope.yml
  vars:
    __scope:
      playbook: awx
      whole: awx
      hosts: [localhost]

- name: Create the deployment's objects in AWX
  hosts: localhost
  connection: local
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  tags: [awx]
  pre_tasks:
    - name: Check that no setting is ignored
      lambdafs.cluster._validate_sources:
  roles:
    - role: lambdafs.cluster.awx
