---
# The checks of verify.yml, which site.yml also ends with
- name: Verify the ZooKeeper ensemble
  hosts: zookeeper:!left_out
  tags: [verify, zookeeper]
  <<: &on_vms
    become: true
    become_user: root
    strategy: ansible.builtin.linear
    gather_facts: false
    any_errors_fatal: true
  tasks:
    - name: Check the ensemble and its znodes
      ansible.builtin.import_role:
        name: lambdafs.cluster.zookeeper
        tasks_from: verify.yml

- name: Verify the NDB nodes
  hosts: ndb_mgmd:!left_out
  tags: [verify, ndb]
  <<: *on_vms
  tasks:
    - name: Check the state of the NDB cluster
      ansible.builtin.import_role:
        name: lambdafs.cluster.ndb_mgmd
        tasks_from: verify.yml

- name: Verify the database through each SQL node
  hosts: ndb_mgmd:ndb_sql:!without_sql_node
  tags: [verify, ndb]
  <<: *on_vms
  tasks:
    - name: Test the database and check its schema
      ansible.builtin.import_role:
        name: lambdafs.cluster.ndb_sql
        tasks_from: verify.yml

- name: Verify EKS and OpenWhisk
  hosts: localhost
  connection: local
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  tags: [verify]
  tasks:
    - name: End the play if EKS is disabled
      ansible.builtin.meta: end_play
      when: not lambdafs_eks | bool
      tags: [always]

    - name: Check the health of the EKS cluster
      ansible.builtin.import_role:
        name: lambdafs.cluster.aws_eks
        tasks_from: verify.yml
      when: __lambdafs_on_aws
      tags: [eks]

    - name: Check the health of OpenWhisk
      ansible.builtin.import_role:
        name: lambdafs.cluster.eks_openwhisk
        tasks_from: verify.yml
      tags: [openwhisk]

- name: Verify the file systems
  hosts: driver_lambdafs:driver_hopsfs:!left_out
  tags: [verify, driver]
  <<: *on_vms
  roles:
    - role: lambdafs.cluster.members
  tasks:
    - name: Check every connection and run the basic test
      ansible.builtin.import_role:
        name: lambdafs.cluster.file_system
        tasks_from: verify.yml
    - name: Compare the driver's configuration with the deployment
      ansible.builtin.import_role:
        name: lambdafs.cluster.driver_vm
        tasks_from: verify.yml

- name: Verify the HopsFS NameNodes
  hosts: namenode_hopsfs:!left_out
  tags: [verify, driver]
  <<: *on_vms
  roles:
    - role: lambdafs.cluster.members
  tasks:
    - name: Check the NameNodes
      ansible.builtin.include_role:
        name: lambdafs.cluster.hopsfs_namenode
        tasks_from: verify.yml

- name: Check for mixed builds
  ansible.builtin.import_playbook: builds.yml
  vars:
    __builds_skipped: "{{ ansible_check_mode }}"
  tags: [verify, driver]
