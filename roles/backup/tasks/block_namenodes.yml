---
# NameNodes cache and change the metadata, so none may run or start until the restore has ended
- name: Report how to unblock the NameNodes, in case this run is killed
  ansible.builtin.debug:
    msg: "{{ __backup_advice.blocked }}"
  when: __backup_phase == 'live'

- name: Record that the restore has started
  ansible.builtin.import_role:
    name: lambdafs.cluster.state
    tasks_from: operation.yml
  vars:
    _state_started:
      restore: [namenodes]

- name: Record that the NameNodes are being blocked
  ansible.builtin.set_fact:
    __backup_is_blocked: true

- name: Stop and disable the NameNodes of HopsFS
  ansible.builtin.include_tasks: hopsfs_namenodes.yml
  vars:
    __backup_namenodes_running: false
  when: groups['namenode_hopsfs'] | default([]) | length > 0

- name: Stop OpenWhisk's invokers, which start the NameNodes of λFS
  when: lambdafs_eks | bool
  block:
    - name: Query the invokers
      kubernetes.core.k8s_info:
        kubeconfig: "{{ __lambdafs_kubeconfig }}"
        namespace: "{{ lambdafs_openwhisk_namespace }}"
        kind: StatefulSet
        name: "{{ __backup_invoker }}"
      no_log: true
      register: __backup_invokers

    - name: Scale the invokers to zero
      kubernetes.core.k8s:
        kubeconfig: "{{ __lambdafs_kubeconfig }}"
        namespace: "{{ lambdafs_openwhisk_namespace }}"
        state: patched
        api_version: apps/v1
        kind: StatefulSet
        name: "{{ __backup_invoker }}"
        definition:
          metadata:
            annotations:
              lambdafs.cluster/replicas-before-restore: "{{ __backup_invokers.resources[0].spec.replicas | string }}"
          spec:
            replicas: 0
      no_log: true
      when: __backup_invokers.resources | selectattr('spec.replicas') | length > 0

    - name: Wait until the invoker pods have terminated
      kubernetes.core.k8s_info:
        kubeconfig: "{{ __lambdafs_kubeconfig }}"
        namespace: "{{ lambdafs_openwhisk_namespace }}"
        kind: Pod
        label_selectors: ["name={{ __backup_invoker }}"]
      no_log: true
      register: __backup_invoker_pods
      retries: 100
      delay: 3
      until: __backup_invoker_pods.resources | default([none]) | length == 0
      when: not ansible_check_mode

    # The module lists the pods and then deletes each. It fails if one that was terminating has gone in between
    - name: Delete the action pods that the invokers left behind
      kubernetes.core.k8s:
        kubeconfig: "{{ __lambdafs_kubeconfig }}"
        namespace: "{{ lambdafs_openwhisk_namespace }}"
        state: absent
        kind: Pod
        label_selectors: "{{ lambdafs_openwhisk_release | lambdafs.cluster._action_pod_selector | split(',') }}"
      no_log: true
      register: __backup_deleted_pods
      retries: 60
      delay: 2
      until: __backup_deleted_pods is succeeded

# The module only queries here: in check mode it removes nothing, and fails while a NameNode is registered
- name: Wait until ZooKeeper lists no live NameNode
  lambdafs.cluster.zookeeper_tree:
    hosts: "{{ __backup_zookeeper.address }}"
    prefix: "{{ __backup_zookeeper.prefix }}"
    count: 0
    prune: true
  connection: ssh
  delegate_to: "{{ __backup_zookeeper.host }}"
  become: true
  check_mode: true
  diff: false
  changed_when: false
  ignore_unreachable: true
  register: __backup_step
  retries: 60
  delay: 3
  until: __backup_step is succeeded
  when: __backup_zookeeper_servers | length > 0 and not ansible_check_mode

- name: Check that ZooKeeper was reached
  ansible.builtin.import_tasks: check_reachable.yml
