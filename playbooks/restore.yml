---
# Restores a backup of playbooks/backup.yml. --tags drill restores it into scratch databases beside the live ones.
# Plays tagged "never" also test ansible_run_tags, because a tag that an importing playbook adds would select them
- name: Check tags and limit
  ansible.builtin.import_playbook: plays/scope.yml
  vars:
    __scope:
      playbook: restore
      whole: restore
      parts: [state]
      extras: [drill, namenodes]
      alone: [drill, namenodes]
      skippable: [state]
      hosts: [localhost, zookeeper, ndb_mgmd, ndb_datanode, ndb_sql]

- name: Load the deployment state
  ansible.builtin.import_playbook: plays/state.yml

- name: Load the inventory and host keys
  ansible.builtin.import_playbook: plays/vms.yml
  vars:
    _members_required_tiers: [ndb_mgmd, ndb_datanode, ndb_sql]

- name: Check for unfinished operations
  ansible.builtin.import_playbook: plays/unfinished.yml

- name: Check the Kubernetes cluster
  ansible.builtin.import_playbook: plays/kubernetes.yml
  when: "'drill' not in ansible_run_tags"
  tags: [restore, namenodes]

- name: Find the servers that are running
  hosts: zookeeper:ndb_mgmd:ndb_datanode:ndb_sql:!left_out
  tags: [restore, drill, namenodes]
  <<: &on_vms
    become: true
    become_user: root
    strategy: ansible.builtin.linear
    any_errors_fatal: false
    gather_facts: false
    roles:
      - role: lambdafs.cluster.members
  tasks:
    - name: Inspect the VM
      ansible.builtin.include_role:
        name: lambdafs.cluster.backup
        tasks_from: find_host.yml

- name: Check that the backup can be restored
  <<: &on_control_node
    hosts: localhost
    connection: local
    become: false
    become_user: root
    strategy: ansible.builtin.linear
    gather_facts: false
  tags: [restore, drill]
  tasks:
    - name: Check the backup and the deployment
      ansible.builtin.include_role:
        name: lambdafs.cluster.backup
        tasks_from: check.yml
      when: "'namenodes' not in ansible_run_tags"

- name: Recover the state directory from your own machines
  hosts: localhost:all
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  any_errors_fatal: true
  tags: [state]
  roles:
    - role: lambdafs.cluster.values
  tasks:
    - name: End the play if the state comes from a backup
      ansible.builtin.meta: end_play
      when: not __lambdafs_recovers_state
    - name: Recover the state directory from the hosts
      ansible.builtin.include_role:
        name: lambdafs.cluster.own_hosts
        tasks_from: recover.yml
        apply:
          tags: [state]
      when: __lambdafs_recovers_state # a condition on the import of this playbook can skip end_play

- name: Restore secrets and configurations that the control node lacks
  <<: *on_control_node
  tags: [restore, state]
  roles:
    - role: lambdafs.cluster.values
  tasks:
    - name: Restore the state directory
      ansible.builtin.include_role:
        name: lambdafs.cluster.backup
        tasks_from: restore_state.yml
      when:
        - &restores ansible_run_tags | intersect(['drill', 'namenodes']) | length == 0
        - not __lambdafs_recovers_state

- name: Install ndb_restore
  hosts: ndb_datanode
  tags: [restore, drill]
  <<: *on_vms
  tasks:
    - name: Install ndb_restore
      ansible.builtin.include_role:
        name: lambdafs.cluster.backup
        tasks_from: install.yml
      when: hostvars['localhost']._backup_source.ndb | default({}) | length > 0

- name: Restore the backup
  <<: *on_control_node
  tasks:
    - name: Replace the deployment's data
      ansible.builtin.include_role:
        name: lambdafs.cluster.backup
        tasks_from: restore.yml
        apply:
          tags: [always]
      when: *restores
      tags: [restore]
    - name: Restore beside the databases in use
      ansible.builtin.include_role:
        name: lambdafs.cluster.backup
        tasks_from: drill.yml
        apply:
          tags: [always]
      when: "'drill' in ansible_run_tags"
      tags: [never, drill]
    - name: Unblock the NameNodes after a restore that was killed
      ansible.builtin.include_role:
        name: lambdafs.cluster.backup
        tasks_from: unblock.yml
        apply:
          tags: [always]
      when: "'namenodes' in ansible_run_tags"
      tags: [never, namenodes]
    - name: Remove temporary files
      ansible.builtin.import_role:
        name: lambdafs.cluster.backup
        tasks_from: close.yml
      tags: [always]

- name: Verify the restored tree
  hosts: zookeeper:!left_out
  tags: [restore]
  <<: *on_vms
  tasks:
    - name: Verify the ensemble and its tree
      ansible.builtin.include_role:
        name: lambdafs.cluster.zookeeper
        tasks_from: verify.yml
      when: &restored hostvars['localhost']._backup_is_dropped | default(false) and not ansible_check_mode

- name: Verify the restored database
  hosts: ndb_mgmd:ndb_sql:!without_sql_node
  tags: [restore]
  <<: *on_vms
  tasks:
    - name: Test the database with the file systems' account
      ansible.builtin.include_role:
        name: lambdafs.cluster.ndb_sql
        tasks_from: verify.yml
      when:
        - *restored
        - __lambdafs_ndb_password | length > 0
        # NDB may not have the new password yet
        - "'rotation' not in hostvars['localhost']._state_unfinished.operations | map(attribute='operation')"
