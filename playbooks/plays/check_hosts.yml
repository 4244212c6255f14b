---
- name: Check the ZooKeeper VMs before anything is installed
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
    - name: Check the VMs
      ansible.builtin.import_role:
        name: lambdafs.cluster.zookeeper
        tasks_from: preflight.yml
      tags: [preflight, install, service, health]

- name: Check the data node VMs before anything is installed
  hosts: ndb_datanode
  tags: [configure, ndb]
  <<: *on_vms
  tasks:
    - name: Check the VMs and their data
      ansible.builtin.import_role:
        name: lambdafs.cluster.ndb_datanode
        tasks_from: preflight.yml
      tags: [preflight, install, service, health]

- name: Check the NDB management servers and the configuration of the cluster
  hosts: ndb_mgmd:!left_out
  tags: [configure, ndb]
  <<: *on_vms
  tasks:
    - name: Check the VM and the NDB configuration
      ansible.builtin.import_role:
        name: lambdafs.cluster.ndb_mgmd
        tasks_from: preflight.yml
      tags: [preflight, install, service, health]

- name: Check the SQL nodes before anything is installed
  hosts: ndb_mgmd:ndb_sql:!without_sql_node
  tags: [configure, ndb]
  <<: *on_vms
  tasks:
    - name: Check the VMs and the settings of the database
      ansible.builtin.import_role:
        name: lambdafs.cluster.ndb_sql
        tasks_from: preflight.yml
      tags: [preflight, install, service, health]

- name: Check the drivers before anything is installed
  hosts: driver_lambdafs:driver_hopsfs:!left_out
  tags: [configure, driver]
  <<: *on_vms
  roles:
    - role: lambdafs.cluster.members
  tasks:
    - name: Check the VMs
      ansible.builtin.import_role:
        name: lambdafs.cluster.driver_vm
        tasks_from: preflight.yml
      tags: [preflight, install, service, health]
    - name: Record whether the VM is fully installed
      ansible.builtin.set_fact:
        _driver_vm_was_complete: "{{ _driver_vm_plan.complete }}"
      tags: [install]

# On AWS, preflight has checked their images
- name: Check new clients and NameNodes on your own machines before anything is installed
  hosts: client_lambdafs:client_hopsfs:namenode_hopsfs:!left_out
  tags: [configure, driver]
  <<: *on_vms
  roles:
    - role: lambdafs.cluster.members
  tasks:
    - name: End the play if the deployment is on AWS or has no new host
      ansible.builtin.meta: end_play
      when: __lambdafs_on_aws or _own_hosts_plan.undeployed | length == 0
      tags: [always]
    - name: Check the hosts
      ansible.builtin.import_role:
        name: lambdafs.cluster.driver_vm
        tasks_from: preflight.yml
      tags: [preflight, install, service, health]
