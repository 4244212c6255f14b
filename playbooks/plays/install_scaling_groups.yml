---
# Uses the time that EKS needs; otherwise drivers.yml does this
- name: Install Hadoop on the Auto Scaling groups while the EKS cluster is being created
  hosts: client_lambdafs:client_hopsfs:namenode_hopsfs:!left_out
  tags: [configure, driver, install]
  become: true
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  any_errors_fatal: true
  max_fail_percentage: 0
  roles:
    - role: lambdafs.cluster.members
  tasks:
    - name: End the play unless the EKS cluster is being created
      ansible.builtin.meta: end_play
      when: ansible_check_mode or hostvars['localhost']['_aws_eks_requested'].cluster.status | default('') != 'CREATING'
    - name: Check the VMs, and install Hadoop
      ansible.builtin.include_role:
        name: lambdafs.cluster.driver_vm
        tasks_from: "{{ __lambdafs_step }}.yml"
      loop: [preflight, install]
      loop_control:
        loop_var: __lambdafs_step
