---
- name: Load the deployment state
  hosts: localhost
  connection: local
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  tags: [always]
  roles:
    - role: lambdafs.cluster.state
  tasks:
    - name: End the play unless the shared state lacks a kubeconfig, as in every AWX job
      ansible.builtin.meta: end_play
      when: lambdafs_state_store != 'parameter_store' or not __lambdafs_on_aws or __lambdafs_kubeconfig is file

    - name: Recreate the kubeconfig
      ansible.builtin.include_role:
        name: lambdafs.cluster.aws_eks
        tasks_from: recreate_kubeconfig.yml
