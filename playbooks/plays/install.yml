---
# Before the installation, so that teardown.yml removes a partial one, and no server starts unprotected
- name: Record and protect your own machines
  hosts: localhost:all
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  any_errors_fatal: true
  roles:
    - role: lambdafs.cluster.values
  tasks:
    - name: End the play if the deployment is on AWS
      ansible.builtin.meta: end_play
      when: __lambdafs_on_aws
      tags: [always]
    - name: Check whom the firewall would refuse
      ansible.builtin.include_role:
        name: lambdafs.cluster.own_hosts
        tasks_from: firewall_check.yml
        apply: &selected
          tags: [always]
      when: not __lambdafs_on_aws # a condition on the import of this playbook can skip end_play
      # A fixed list would skip the task as soon as --skip-tags has one tier
      tags: &firewall_tags
        - >-
          {{ ['configure', 'zookeeper', 'ndb', 'openwhisk', 'driver', 'namenodes', 'install', 'service']
             | difference(ansible_skip_tags) }}
    - name: Record your own machines as part of the deployment
      ansible.builtin.include_role:
        name: lambdafs.cluster.own_hosts
        tasks_from: claim.yml
        apply: *selected
      when: not __lambdafs_on_aws
      tags: ["{{ ['configure', 'zookeeper', 'ndb', 'driver', 'install'] | difference(ansible_skip_tags) }}"]
    - name: Close the deployment's ports to others
      ansible.builtin.include_role:
        name: lambdafs.cluster.own_hosts
        tasks_from: firewall.yml
        apply: *selected
      when: not __lambdafs_on_aws
      tags: *firewall_tags

# Each VM at its own pace: no tier waits here for another
- name: Install the software of every tier
  hosts: zookeeper:ndb_mgmd:ndb_datanode:ndb_sql:driver_lambdafs:driver_hopsfs:!left_out
  become: true
  become_user: root
  any_errors_fatal: false
  gather_facts: false
  strategy: ansible.builtin.free
  tags: [configure]
  vars:
    # For each role whose preflight has run on the VM, whether it has nothing to install
    __complete: >-
      {{ [_zookeeper_plan.complete, _ndb_mgmd_plan.complete, _ndb_datanode_plan.complete, _ndb_sql_plan.complete,
          _driver_vm_plan.complete] | select('defined') }}
  roles:
    - role: lambdafs.cluster.members
  tasks:
    - name: Skip VMs that are fully installed
      ansible.builtin.meta: end_host
      when: not __is_pending
      vars:
        __is_pending: "{{ (__complete | length == 0 or __complete is not all) | lambdafs.cluster._or_forced }}"
      tags: [zookeeper, ndb, driver, install]
    - name: Install ZooKeeper
      ansible.builtin.include_role:
        name: lambdafs.cluster.zookeeper
        tasks_from: install.yml
        apply:
          tags: [configure, zookeeper, install]
      when: "'zookeeper' in group_names"
      tags: [zookeeper, install]
    - name: Install NDB
      ansible.builtin.include_role:
        name: lambdafs.cluster.ndb_common
        tasks_from: install.yml
        apply:
          tags: [configure, ndb, install]
      when: __lambdafs_ndb_programs | length > 0
      tags: [ndb, install]
    - name: Install Hadoop
      ansible.builtin.include_role:
        name: lambdafs.cluster.driver_vm
        tasks_from: install.yml
        apply:
          tags: [configure, driver, install]
      when: group_names | intersect(['driver_lambdafs', 'driver_hopsfs']) | length > 0
      tags: [driver, install]

# The free strategy cannot end the run itself
- name: Check that the installation succeeded on every VM
  hosts: localhost:all
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  any_errors_fatal: true
  tags: [configure, zookeeper, ndb, driver, install]
  tasks:
    - name: End the run if a host has failed
      ansible.builtin.import_tasks: tasks/no_vm_lost.yml
