---
- name: Check tags and limit
  ansible.builtin.import_playbook: plays/scope.yml
  vars:
    __scope:
      playbook: teardown
      whole: teardown
      # The resources are removed through AWS, whatever the limit
      hosts: [localhost, all]

- name: Load the deployment state
  ansible.builtin.import_playbook: plays/state.yml

- name: Tear down the deployment
  hosts: localhost
  connection: local
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  tags: [teardown]
  pre_tasks:
    - name: End the play if the deployment is on your own machines
      ansible.builtin.meta: end_play
      when: not __lambdafs_on_aws
  roles:
    - role: lambdafs.cluster.teardown

- name: Tear down the deployment on your own machines
  hosts: localhost:all
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  any_errors_fatal: true
  tags: [teardown]
  roles:
    - role: lambdafs.cluster.values
  tasks:
    - name: End the play if the deployment is on AWS
      ansible.builtin.meta: end_play
      when: __lambdafs_on_aws
    - name: Remove the deployment from your own machines
      ansible.builtin.include_role:
        name: lambdafs.cluster.teardown
        tasks_from: own_machines.yml
        apply:
          tags: [teardown]
      when: not __lambdafs_on_aws # a condition on the import of this playbook can skip end_play
