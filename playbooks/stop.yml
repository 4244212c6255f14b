---
# Stops the instances and keeps the data; start.yml starts them again
- name: Check tags and limit
  ansible.builtin.import_playbook: plays/scope.yml
  vars:
    __scope:
      playbook: stop
      parts: &tiers [zookeeper, ndb, driver, eks, openwhisk]
      skippable: *tiers
      # The instances are stopped through AWS, whatever the limit
      hosts: [localhost, all]

- name: Load the deployment state
  ansible.builtin.import_playbook: plays/state.yml

- name: Find the data nodes that may have an instance store
  <<: &on_control_node
    hosts: localhost
    connection: local
    become: false
    become_user: root
    strategy: ansible.builtin.linear
    gather_facts: false
  tags: [ndb]
  tasks:
    - name: Find the data nodes, and prepare SSH access to them
      ansible.builtin.import_role:
        name: lambdafs.cluster.stop
        tasks_from: find.yml

# No host fails here: that could end the run before anything is stopped
- name: Check where those data nodes store their data
  hosts: ndb_datanode
  become: true
  become_user: root
  strategy: ansible.builtin.linear
  any_errors_fatal: false
  gather_facts: false
  ignore_unreachable: true
  tags: [ndb]
  roles:
    - role: lambdafs.cluster.members
  tasks:
    - name: Check that the data survives a stop
      ansible.builtin.import_role:
        name: lambdafs.cluster.stop
        tasks_from: check.yml

- name: Stop the VMs and EKS nodes
  <<: *on_control_node
  tasks:
    - name: Stop the selected tiers, and check that none of their instances runs
      ansible.builtin.import_role:
        name: lambdafs.cluster.stop
