---
# Runs on the ZooKeeper VMs, and leaves the answer of each in __status_answer
- name: Ask the ensemble
  become: true
  ignore_unreachable: true
  block:
    - name: Look at the server and take over the settings of its role
      ansible.builtin.import_role:
        name: lambdafs.cluster.zookeeper
        tasks_from: look.yml
        public: true

    - name: Ask every server, from the first VM that can
      lambdafs.cluster.zookeeper_info:
        servers: "{{ __zookeeper_questions }}"
      register: __status_ensemble
      when: inventory_hostname == __status_asker

    - name: Compare the trees of the deployments with what they need
      lambdafs.cluster.zookeeper_tree:
        hosts: "{{ __status_leader.host }}:{{ __status_leader.port }}"
        count: "{{ zookeeper_deployments }}"
        prefix: "{{ zookeeper_tree_prefix }}"
      vars:
        __status_leader: "{{ __zookeeper_questions | selectattr('name', 'eq', __status_ensemble.leader) | first }}"
      check_mode: true
      diff: false
      changed_when: false # in check mode it only compares
      register: __status_tree
      when: __status_ensemble.leader | default('') | length > 0
  rescue:
    - name: Keep the reason for the page
      ansible.builtin.set_fact:
        __status_problem: "{{ ansible_failed_task.name }}: {{ ansible_failed_result.msg | default('failed') }}"

- name: Keep the answer for the page
  ansible.builtin.set_fact:
    __status_answer: "{{ __status_zookeeper }}"
