---
- name: Finish the EKS cluster
  hosts: localhost
  connection: local
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  tags: [eks]
  tasks:
    - name: End the play if the deployment is on your own machines
      ansible.builtin.meta: end_play
      when: not __lambdafs_on_aws
      tags: [always]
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
    # New nodes restart etcd. A run that includes OpenWhisk does this later, after it has repaired the release
    - name: Restart the OpenWhisk pods that do not recover from replaced nodes
      ansible.builtin.include_role:
        name: lambdafs.cluster.eks_openwhisk
        tasks_from: recover.yml
      when: "'eks' in ansible_run_tags and 'openwhisk' not in ansible_run_tags + ansible_skip_tags"
