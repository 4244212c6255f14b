---
- name: Load the inventory and host keys
  ansible.builtin.import_playbook: vms.yml

- name: Install OpenWhisk
  <<: &on_control_node
    hosts: localhost
    connection: local
    become: false
    become_user: root
    strategy: ansible.builtin.linear
    gather_facts: false
  tags: [openwhisk]
  tasks:
    - name: Skip OpenWhisk if EKS is disabled
      ansible.builtin.meta: end_host
      when: not lambdafs_eks | bool
      tags: [always]
    - name: Install or upgrade OpenWhisk
      ansible.builtin.import_role:
        name: lambdafs.cluster.eks_openwhisk

- name: Give the drivers access to OpenWhisk
  hosts: driver_lambdafs
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  any_errors_fatal: true
  max_fail_percentage: 0
  tags: [openwhisk]
  tasks:
    - name: Write the OpenWhisk key and certificate
      ansible.builtin.import_role:
        name: lambdafs.cluster.eks_openwhisk
        tasks_from: client.yml
      when: lambdafs_eks | bool

- name: Register the NameNode deployments
  <<: *on_control_node
  tags: [openwhisk]
  tasks:
    - name: Create or update the NameNode actions
      ansible.builtin.import_role:
        name: lambdafs.cluster.eks_openwhisk
        tasks_from: namenodes.yml
      when: lambdafs_eks | bool
