---
# Runs on the ZooKeeper VMs, and stores each result in __status_zookeeper_answer
- name: Query the ZooKeeper status
  become: true
  ignore_unreachable: true
  block:
    - name: Inspect the ZooKeeper server and load the zookeeper variables
      ansible.builtin.import_role:
        name: lambdafs.cluster.zookeeper
        tasks_from: inspect.yml
        public: true

    - name: Query all ZooKeeper servers from the first reachable VM
      lambdafs.cluster.zookeeper_info:
        servers: "{{ _zookeeper_queries }}"
      register: __status_ensemble
      when: inventory_hostname == __status_query_host

    - name: Check the znodes of the NameNode deployments
      lambdafs.cluster.zookeeper_tree:
        hosts: "{{ __status_leader.host }}:{{ __status_leader.port }}"
        count: "{{ zookeeper_deployments }}"
        prefix: "{{ zookeeper_tree_prefix }}"
      vars:
        __status_leader: "{{ _zookeeper_queries | selectattr('name', 'eq', __status_ensemble.leader) | first }}"
      check_mode: true
      diff: false
      changed_when: false # in check mode it only compares
      register: __status_tree
      when: __status_ensemble.leader | default('') | length > 0
  rescue:
    - name: Record why the ZooKeeper query failed
      ansible.builtin.set_fact:
        __status_problem: "{{ ansible_failed_task.name }}: {{ ansible_failed_result | lambdafs.cluster._failure_text }}"

- name: Store the ZooKeeper status for the report
  ansible.builtin.set_fact:
    __status_zookeeper_answer:
      name: "{{ inventory_hostname }}"
      problem: >-
        {{ __status_problem
           | default('no SSH: ' ~ _zookeeper_plan.msg | regex_replace('^Task failed: ', '')
                     if _zookeeper_plan.unreachable | default(false) else '') }}
      servers: "{{ __status_ensemble.servers | default([]) }}"
      leader: "{{ __status_ensemble.leader | default('') }}"
      quorum: "{{ __status_ensemble.quorum | default(false) }}"
      wanted: "{{ __status_tree.wanted | default(0) }}"
      missing: "{{ __status_tree.created | default([]) }}"
      roots: "{{ zookeeper_deployments | int }}"
