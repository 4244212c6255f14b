---
# The page is whole with any --tags; --skip-tags spares a tier the questions
- name: State
  ansible.builtin.import_playbook: state.yml
  vars:
    state_lock: false

- name: Get ready to ask the VMs
  hosts: localhost:all
  gather_facts: false
  tags: [status, always]
  vars:
    __preflight_needs_all_keys: false
  roles:
    - role: lambdafs.cluster.values
  tasks:
    - name: Learn the host keys that are told at once
      ansible.builtin.include_role:
        name: lambdafs.cluster.preflight
        tasks_from: host_keys.yml
        apply:
          tags: [always]
          run_once: true
      run_once: true
    - name: Leave the rest to the page, which says of each server why it was not asked
      ansible.builtin.debug:
        msg: "{{ __preflight_host_keys.msg }}"
      run_once: true
      when: __preflight_host_keys.msg is defined

- name: Ask the ZooKeeper servers
  hosts: zookeeper
  become: true
  gather_facts: false
  ignore_unreachable: true
  tags: [status, zookeeper, always]
  tasks:
    - name: Ask the ensemble
      ansible.builtin.import_role:
        name: lambdafs.cluster.status
        tasks_from: zookeeper.yml

- name: Ask the nodes of NDB
  hosts: ndb_mgmd:ndb_sql
  become: true
  gather_facts: false
  ignore_unreachable: true
  tags: [status, ndb, always]
  roles:
    - role: lambdafs.cluster.members
  tasks:
    - name: Ask the database
      ansible.builtin.import_role:
        name: lambdafs.cluster.status
        tasks_from: ndb.yml

- name: Ask OpenWhisk
  hosts: localhost
  connection: local
  gather_facts: false
  tags: [status, openwhisk, always]
  roles:
    - role: lambdafs.cluster.values
  tasks:
    - name: Ask OpenWhisk
      ansible.builtin.include_role:
        name: lambdafs.cluster.status
        tasks_from: openwhisk.yml
        apply:
          tags: [status, openwhisk, always]
      when: lambdafs_eks | bool

- name: Show the cluster
  hosts: localhost
  connection: local
  gather_facts: false
  tags: [status, always]
  roles:
    - role: lambdafs.cluster.status
