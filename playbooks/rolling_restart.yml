---
# Day 2: a rolling restart of ZooKeeper and NDB. OpenWhisk's pods restart only with their tag, because
# NameNodes stop with their invoker
- name: Check tags and limit
  ansible.builtin.import_playbook: plays/scope.yml
  vars:
    __scope:
      playbook: rolling_restart
      parts: [zookeeper, ndb]
      extras: [openwhisk]
      skippable: [zookeeper, ndb, openwhisk]
      internal: [health, namenodes]
      hosts: [localhost]

- name: Load the deployment state
  ansible.builtin.import_playbook: plays/state.yml

- name: Load the inventory and host keys
  ansible.builtin.import_playbook: plays/vms.yml

- name: Check for unfinished operations
  ansible.builtin.import_playbook: plays/unfinished.yml

- name: Check the Kubernetes cluster
  ansible.builtin.import_playbook: plays/kubernetes.yml
  when: "'openwhisk' in ansible_run_tags"
  tags: [never, openwhisk]

- name: Record the restart request
  hosts: localhost:all
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  any_errors_fatal: true
  roles:
    - role: lambdafs.cluster.restart
      restart_tier: zookeeper
      tags: [zookeeper]
    - role: lambdafs.cluster.restart
      restart_tier: ndb
      tags: [ndb]
    - role: lambdafs.cluster.restart
      restart_tier: openwhisk
      tags: [never, openwhisk]
      # "never" does not hold against a tag that is inherited from import_playbook
      when: &pods lambdafs_eks | bool and 'openwhisk' in ansible_run_tags

- name: Restart the ZooKeeper servers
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
  vars:
    zookeeper_restart_asked: "{{ restart_asked.zookeeper }}"
  tasks:
    - name: Restart the servers one at a time, the leader last
      ansible.builtin.import_role:
        name: lambdafs.cluster.zookeeper
        tasks_from: restart.yml

- name: Check that NDB is ready for restarts
  ansible.builtin.import_playbook: plays/ndb_ready.yml

- name: Restart the NDB management servers
  hosts: ndb_mgmd:!left_out
  tags: [ndb]
  <<: *on_vms
  vars: &ndb
    # Ansible checks the options of a role whichever tags the run has
    ndb_common_restart_asked: "{{ restart_asked.ndb | default(0) }}"
  tasks:
    - &ready
      name: Require that NDB is ready for restarts
      lambdafs.cluster._guard:
        name: NDB is ready for restarts
        state: required
        hosts: "{{ __lambdafs_ndb_sql_hosts }}"
        action: restart NDB's nodes
      run_once: true
    - name: Restart the nodes one at a time
      ansible.builtin.import_role:
        name: lambdafs.cluster.ndb_mgmd
        tasks_from: rolling_restart.yml

- name: Restart the data nodes
  hosts: ndb_datanode
  tags: [ndb]
  <<: *on_vms
  vars: *ndb
  tasks:
    - *ready
    - name: Restart one data node per node group at a time
      ansible.builtin.import_role:
        name: lambdafs.cluster.ndb_datanode
        tasks_from: rolling_restart.yml

- name: Restart the SQL nodes
  hosts: ndb_mgmd:ndb_sql:!without_sql_node
  tags: [ndb]
  <<: *on_vms
  vars: *ndb
  tasks:
    - *ready
    - name: Restart the nodes one at a time
      ansible.builtin.import_role:
        name: lambdafs.cluster.ndb_sql
        tasks_from: rolling_restart.yml

- name: Restart OpenWhisk's controllers, schedulers and invokers
  hosts: localhost
  connection: local
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  tags: [never, openwhisk]
  vars:
    eks_openwhisk_restart_asked: "{{ restart_asked.openwhisk }}"
  roles:
    - role: lambdafs.cluster.values
  tasks:
    - name: Skip OpenWhisk without an EKS cluster, or unless it was requested
      ansible.builtin.meta: end_host
      when: not lambdafs_eks | bool or 'openwhisk' not in ansible_run_tags
    - name: Restart the pods one at a time
      ansible.builtin.import_role:
        name: lambdafs.cluster.eks_openwhisk
        tasks_from: rolling_restart.yml

- name: Record that the restart is complete
  hosts: localhost:all
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  any_errors_fatal: true
  roles:
    - role: lambdafs.cluster.values
  tasks:
    - name: Record that ZooKeeper was restarted
      ansible.builtin.import_role:
        name: lambdafs.cluster.restart
        tasks_from: finish.yml
      vars:
        restart_tier: zookeeper
      tags: [zookeeper]
    - name: Record that NDB was restarted
      ansible.builtin.import_role:
        name: lambdafs.cluster.restart
        tasks_from: finish.yml
      vars:
        restart_tier: ndb
      tags: [ndb]
    - name: Record that OpenWhisk was restarted
      ansible.builtin.import_role:
        name: lambdafs.cluster.restart
        tasks_from: finish.yml
      vars:
        restart_tier: openwhisk
      tags: [never, openwhisk]
      when: *pods

- name: Save the deployment state
  ansible.builtin.import_playbook: plays/share.yml
