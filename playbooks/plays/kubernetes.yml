---
# For playbooks that reach the user's own Kubernetes cluster only after their first change
- name: Check the Kubernetes cluster
  hosts: localhost
  connection: local
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  tasks:
    - name: End the play if the deployment is on AWS
      ansible.builtin.meta: end_play
      when: __lambdafs_on_aws
    - name: Identify the Kubernetes cluster
      ansible.builtin.import_role:
        name: lambdafs.cluster.eks_openwhisk
        tasks_from: identify.yml
      when: lambdafs_eks | bool
