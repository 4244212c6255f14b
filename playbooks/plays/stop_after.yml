---
# For playbooks that use the deployment and do not import unfinished.yml
- name: Apply the deadline
  hosts: localhost
  connection: local
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  tags: [always]
  roles:
    - role: lambdafs.cluster.values
  tasks:
    - name: End the play if the deployment is on your own machines
      ansible.builtin.meta: end_play
      when: not __lambdafs_on_aws
    - name: Apply the deadline unless this run already has
      ansible.builtin.include_role:
        name: lambdafs.cluster.deadline
        rolespec_validate: false
      when: _deadline_plan is not defined
