---
# Before the first change of every playbook that uses the deployment
- name: Apply the deadline
  hosts: localhost
  connection: local
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  tags: [always]
  tasks:
    - name: Apply the deadline unless this run already has, or only reports
      ansible.builtin.include_role:
        name: lambdafs.cluster.deadline
        rolespec_validate: false
        apply:
          tags: [always]
      when:
        - _deadline_plan is not defined and __lambdafs_scope is defined
        - __lambdafs_scope.playbook not in ['status', 'support_bundle']
