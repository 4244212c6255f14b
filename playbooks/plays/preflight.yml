---
- name: Run the preflight checks
  hosts: localhost
  connection: local
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  tags: [always]
  roles:
    - role: lambdafs.cluster.preflight
  tasks:
    - name: Check the requirements of OpenWhisk
      ansible.builtin.import_role:
        name: lambdafs.cluster.eks_openwhisk
        tasks_from: preflight.yml
      when: lambdafs_eks | bool
    - name: Check the NameNode jar on the control node, which calls OpenWhisk when there is no λFS driver
      ansible.builtin.include_role:
        name: lambdafs.cluster.eks_openwhisk
        tasks_from: jar.yml
      when:
        - lambdafs_eks | bool and lambdafs_driver_lambdafs_count | int == 0
        - eks_openwhisk_client == 'localhost' and not _eks_openwhisk_jar_is_url
        - ansible_run_tags | intersect(['all', 'preflight']) | length > 0
    - name: Check the requirements of the file systems
      ansible.builtin.import_role:
        name: lambdafs.cluster.file_system
        tasks_from: preflight.yml
    - name: Check the benchmark workload
      ansible.builtin.import_role:
        name: lambdafs.cluster.benchmark
        tasks_from: preflight.yml
    - name: End the play unless OpenWhisk runs on a cluster of the user
      ansible.builtin.meta: end_play
      when: __lambdafs_on_aws or not lambdafs_eks | bool
    - name: Check the Kubernetes cluster
      ansible.builtin.include_role:
        name: lambdafs.cluster.eks_openwhisk
        tasks_from: check_cluster.yml
