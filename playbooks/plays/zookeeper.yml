---
- name: Configure the ZooKeeper ensemble
  hosts: zookeeper:!left_out
  tags: [configure, zookeeper]
  <<: &on_vms
    become: true
    become_user: root
    strategy: ansible.builtin.linear
    gather_facts: false
    any_errors_fatal: true
    max_fail_percentage: 0
  tasks:
    - name: End the run if a server has failed
      ansible.builtin.import_tasks: tasks/no_vm_lost.yml
    - name: Configure and start the servers
      ansible.builtin.import_role:
        name: lambdafs.cluster.zookeeper
        tasks_from: run.yml
    - name: Create the znodes of the NameNode deployments
      ansible.builtin.import_role:
        name: lambdafs.cluster.zookeeper
        tasks_from: tree.yml
      tags: [namenodes]

- name: Remove surplus servers from the ZooKeeper ensemble
  hosts: zookeeper
  <<: *on_vms
  tags: [configure, zookeeper]
  vars:
    zookeeper_hosts: "{{ groups['zookeeper'] }}" # including the surplus servers
    zookeeper_leaving_hosts: "{{ __lambdafs_zookeeper_leaving }}"
  roles:
    - role: lambdafs.cluster.values
  tasks:
    - name: Skip if no ZooKeeper server is being removed
      ansible.builtin.meta: end_play
      when: zookeeper_leaving_hosts | length == 0
    - name: Remove the surplus servers
      ansible.builtin.include_role:
        name: lambdafs.cluster.zookeeper
        tasks_from: remove_member.yml
