---
# Runs on localhost:all, and changes nothing
- name: List the Kubernetes nodes for the firewall
  kubernetes.core.k8s_info:
    kubeconfig: "{{ __lambdafs_kubeconfig }}"
    api_version: v1
    kind: Node
  connection: local
  delegate_to: localhost
  run_once: true
  register: __own_hosts_nodes
  # verify.yml and status.yml check the cluster later, if their tags select it
  failed_when: __own_hosts_nodes is failed and __lambdafs_scope.playbook == 'site'
  when:
    - lambdafs_firewall | bool and lambdafs_eks | bool
    - __lambdafs_scope.playbook == 'site' or 'openwhisk' not in ansible_skip_tags

- name: List Cilium's pod networks for the firewall
  kubernetes.core.k8s_info:
    kubeconfig: "{{ __lambdafs_kubeconfig }}"
    api_version: cilium.io/v2
    kind: CiliumNode
  connection: local
  delegate_to: localhost
  run_once: true
  register: __own_hosts_cilium_nodes
  failed_when: __own_hosts_cilium_nodes is failed and __lambdafs_scope.playbook == 'site'
  when: __own_hosts_nodes.resources | default([]) | lambdafs.cluster._has_cilium

- name: Determine whom the firewall admits
  ansible.builtin.set_fact:
    __own_hosts_members:
      hosts: "{{ _own_hosts_plan.firewall.hosts }}"
      kubernetes: >-
        {{ __own_hosts_nodes.resources | default([])
           | lambdafs.cluster._namenode_nodes(_own_hosts_plan.invoker_label if eks_openwhisk_affinity | bool else '')
           | lambdafs.cluster._node_sources(__own_hosts_cilium_nodes.resources | default([])) }}
      operators: "{{ __lambdafs_operator_cidrs }}"
  run_once: true

- name: Inspect the firewall
  lambdafs.cluster._own_host_firewall:
    host: "{{ inventory_hostname }}"
    state: "{{ 'present' if lambdafs_firewall | bool else 'absent' }}"
    table: "{{ __own_hosts_table }}"
    unit: "{{ lookup('ansible.builtin.template', 'lambdafs-firewall.service.j2') }}"
    check_unit: "{{ lookup('ansible.builtin.template', 'lambdafs-firewall-check.service.j2') }}"
    servers: "{{ __own_hosts_servers }}"
    on_error: "{{ 'warn' if __lambdafs_scope.playbook == 'status' else 'fail' }}"
  become: true
  check_mode: true
  diff: false
  register: __own_hosts_firewall
  changed_when: false
  when: inventory_hostname in _own_hosts_plan.firewall.ports

- name: Warn about addresses that the firewall has refused
  ansible.builtin.debug:
    msg: "{{ __own_hosts_refusals | join('\n') }}"
  vars:
    __own_hosts_refusals: "{{ __own_hosts_firewalls.values() | map(attribute='refusals') | select | flatten }}"
  run_once: true
  when: __own_hosts_refusals | length > 0
