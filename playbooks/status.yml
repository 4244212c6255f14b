---
# Prints the status. Any of its tags gives the whole page; --skip-tags skips the queries of a tier
- name: Check tags and limit
  ansible.builtin.import_playbook: plays/scope.yml
  vars:
    __scope:
      playbook: status
      whole: status
      parts: &tiers [zookeeper, ndb, openwhisk]
      skippable: *tiers
      hosts: [localhost]

- name: Load the deployment state
  ansible.builtin.import_playbook: plays/state.yml
  vars:
    state_lock: false

- name: Prepare SSH access to the VMs
  hosts: localhost:all
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  any_errors_fatal: false
  gather_facts: false
  tags: [status, always]
  vars:
    _ssh_access_needs_all_keys: false
  roles:
    - role: lambdafs.cluster.values
  tasks:
    - name: Collect the host keys that are already available
      ansible.builtin.include_role:
        name: lambdafs.cluster.ssh_access
        apply:
          run_once: true
      run_once: true
    - name: Report missing host keys
      ansible.builtin.debug:
        msg: "{{ _ssh_access_host_keys.msg }}"
      run_once: true
      when: _ssh_access_host_keys.msg is defined
    - name: End the play if the deployment is on AWS
      ansible.builtin.meta: end_play
      when: __lambdafs_on_aws
    - name: Query the firewall of your own machines
      ansible.builtin.include_role:
        name: lambdafs.cluster.own_hosts
        tasks_from: firewall_verify.yml
      when: lambdafs_firewall | bool

- name: Check for unfinished operations
  ansible.builtin.import_playbook: plays/unfinished.yml

# In parallel, so that an unreachable VM delays no other tier
- name: Query ZooKeeper, NDB and OpenWhisk
  hosts: [ndb_mgmd, ndb_sql, localhost, zookeeper, ndb_datanode, driver_lambdafs, driver_hopsfs, client_lambdafs, client_hopsfs,
          namenode_hopsfs]
  become: false
  become_user: root
  any_errors_fatal: false
  gather_facts: false
  strategy: ansible.builtin.free
  tags: [status, always]
  roles:
    - role: lambdafs.cluster.members
  tasks:
    - name: Query the tier of each host
      ansible.builtin.import_role:
        name: lambdafs.cluster.status
        tasks_from: query.yml

- name: Print the status of the deployment
  hosts: localhost
  connection: local
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  tags: [status, always]
  roles:
    - role: lambdafs.cluster.status
