---
# Not an entry point: the playbooks that the README lists import this file
- name: Finish the EKS cluster
  hosts: localhost
  connection: local
  gather_facts: false
  tags: [eks]
  tasks:
    - name: Skip EKS if it is disabled
      ansible.builtin.meta: end_host
      when: not lambdafs_eks | bool
      tags: [always]
    - name: Wait for the cluster and configure nodes, add-ons and access
      ansible.builtin.import_role:
        name: lambdafs.cluster.aws_eks
        tasks_from: finish.yml
    - name: Record the sizing of the node groups
      ansible.builtin.import_role:
        name: lambdafs.cluster.state
        tasks_from: sizing.yml
      vars:
        _state_sizing_stage: eks
