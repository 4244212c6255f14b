---
# For playbooks that use the deployment and do not import _unfinished.yml
- name: Apply the deadline
  hosts: localhost
  connection: local
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  tags: [always]
  tasks:
    - name: Apply the deadline unless this run already has
      ansible.builtin.include_role:
        name: lambdafs.cluster.deadline
        rolespec_validate: false
      when: lambdafs_cloud | default('aws') == 'aws' and _deadline_plan is not defined
