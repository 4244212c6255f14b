---
# Day 2: a rolling upgrade of ZooKeeper, NDB and OpenWhisk to the releases that the settings name
- name: Check tags and limit
  ansible.builtin.import_playbook: plays/scope.yml
  vars:
    __scope:
      playbook: upgrade
      parts: [zookeeper, ndb, openwhisk]
      skippable: [verify] # skipping a tier would skip the backup too
      internal: [backup, configure, driver, eks, health, install, list, namenodes, network, preflight, provision, service]
      hosts: [localhost, zookeeper, ndb_mgmd, ndb_datanode, ndb_sql, driver_lambdafs]

- name: Prepare the cost report of a failed run
  ansible.builtin.import_playbook: plays/cost_report.yml

- name: Run the preflight checks
  ansible.builtin.import_playbook: plays/preflight.yml

- name: Load the deployment state
  ansible.builtin.import_playbook: plays/state.yml

- name: Load the inventory and host keys
  ansible.builtin.import_playbook: plays/vms.yml

- name: Check for unfinished operations
  ansible.builtin.import_playbook: plays/unfinished.yml

- name: Check the software of the drivers
  ansible.builtin.import_playbook: plays/software.yml
  tags: [openwhisk]

- name: Check that ZooKeeper can be upgraded
  hosts: zookeeper:!left_out
  tags: [zookeeper]
  <<: &on_vms
    become: true
    become_user: root
    strategy: ansible.builtin.linear
    gather_facts: false
    any_errors_fatal: true
    max_fail_percentage: 0
    roles:
      - role: lambdafs.cluster.members
  tasks:
    - name: Check the VMs
      ansible.builtin.import_role:
        name: lambdafs.cluster.zookeeper
        tasks_from: preflight.yml
    - name: Wait until every member is in sync
      ansible.builtin.import_role:
        name: lambdafs.cluster.zookeeper
        tasks_from: wait.yml
      vars:
        _zookeeper_condition: synced
      run_once: true
    - &checked
      name: Record that the VM is ready for the upgrade
      lambdafs.cluster._guard:
        name: ready for the upgrade
        state: passed

- name: Check that NDB is ready for restarts
  ansible.builtin.import_playbook: plays/ndb_ready.yml

- name: Check that NDB can be upgraded
  hosts: ndb_mgmd:!left_out
  tags: [ndb]
  <<: *on_vms
  tasks:
    - name: Check release and configuration
      ansible.builtin.import_role:
        name: lambdafs.cluster.ndb_mgmd
        tasks_from: preflight.yml
    - name: Record that NDB accepts the release
      lambdafs.cluster._guard:
        name: NDB accepts the release
        state: passed

- name: Gather the versions of the NDB nodes
  hosts: ndb_mgmd:ndb_datanode:ndb_sql
  tags: [ndb]
  <<: *on_vms
  tasks:
    - name: Check the VMs
      ansible.builtin.import_role:
        name: lambdafs.cluster.ndb_common
        tasks_from: preflight.yml
    - *checked

- name: Check that OpenWhisk can be upgraded
  <<: &on_control_node
    hosts: localhost
    connection: local
    become: false
    become_user: root
    strategy: ansible.builtin.linear
    gather_facts: false
  tags: [openwhisk]
  roles:
    - role: lambdafs.cluster.values
  tasks:
    - name: Skip OpenWhisk if EKS is disabled
      ansible.builtin.meta: end_host
      when: not lambdafs_eks | bool
    - name: Compare the release with the settings
      ansible.builtin.import_role:
        name: lambdafs.cluster.eks_openwhisk
        tasks_from: plan.yml

- name: Report the planned upgrades
  <<: *on_control_node
  tags: [zookeeper, ndb, openwhisk]
  roles:
    - role: lambdafs.cluster.upgrade

- name: Take a backup
  ansible.builtin.import_playbook: backup.yml
  when: hostvars['localhost'].upgrade_backs_up | default(false)
  vars:
    __scope_nested: true
  tags: [zookeeper, ndb]

- name: Check that the upgrade may begin
  hosts: localhost:all
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  any_errors_fatal: true
  roles:
    - role: lambdafs.cluster.values
  tasks:
    - name: End the run if a host has failed during the checks or the backup
      ansible.builtin.import_tasks: plays/tasks/no_vm_lost.yml
      tags: [zookeeper, ndb]
    - name: Require that every ZooKeeper server was checked
      lambdafs.cluster._guard:
        name: ready for the upgrade
        state: required
        hosts: "{{ __lambdafs_zookeeper_staying }}"
        action: upgrade ZooKeeper
      run_once: true
      tags: [zookeeper]
    - name: Require that every NDB node was checked
      lambdafs.cluster._guard:
        name: "{{ item.key }}"
        state: required
        hosts: "{{ item.value }}"
        action: upgrade NDB
      loop: "{{ __required_guards | dict2items }}"
      vars:
        __required_guards:
          NDB is ready for restarts: "{{ __lambdafs_ndb_sql_hosts }}"
          NDB accepts the release: "{{ __lambdafs_ndb_mgmd_hosts }}"
          ready for the upgrade: "{{ __lambdafs_ndb_managers + __lambdafs_ndb_datanode_hosts + __lambdafs_ndb_sql_vms }}"
      run_once: true
      tags: [ndb]

- name: Record that the upgrade has started
  <<: *on_control_node
  tags: [zookeeper, ndb]
  tasks:
    - name: Record the tiers and their archives
      ansible.builtin.import_role:
        name: lambdafs.cluster.upgrade
        tasks_from: start.yml

# Skips the VMs of other tiers
- name: Upgrade ZooKeeper and NDB
  ansible.builtin.import_playbook: plays/configure.yml
  when: group_names | intersect(__upgraded_groups) | length > 0
  vars: &tiers
    __upgraded_groups: [zookeeper, ndb_mgmd, ndb_datanode, ndb_sql]

- name: Record that ZooKeeper and NDB are upgraded
  <<: *on_control_node
  tags: [zookeeper, ndb]
  tasks:
    - name: Record the upgraded tiers
      ansible.builtin.import_role:
        name: lambdafs.cluster.upgrade
        tasks_from: finish.yml

- name: Upgrade OpenWhisk
  ansible.builtin.import_playbook: plays/openwhisk.yml

- name: Verify the deployment
  ansible.builtin.import_playbook: verify.yml
  when: inventory_hostname == 'localhost' or group_names | intersect(__upgraded_groups) | length > 0
  vars:
    <<: *tiers
    __scope_nested: true

- name: Save the deployment state
  ansible.builtin.import_playbook: plays/share.yml
