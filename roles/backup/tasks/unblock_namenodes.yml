---
- name: Start OpenWhisk's invokers
  when: lambdafs_eks | bool
  block:
    - name: Query the stopped invokers
      kubernetes.core.k8s_info:
        kubeconfig: "{{ __lambdafs_kubeconfig }}"
        namespace: "{{ lambdafs_openwhisk_namespace }}"
        kind: StatefulSet
        name: "{{ __backup_invoker }}"
      no_log: true
      register: __backup_stopped_invokers

    - name: Scale the invokers back to their previous replica count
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
              lambdafs.cluster/replicas-before-restore: null
          spec:
            replicas: "{{ __backup_previous_replicas | int }}"
        # The task does not wait if the invokers were not ready before the restore, for example after stop.yml
        wait: "{{ __backup_invokers.resources[0].status.readyReplicas | default(0) > 0 }}"
        wait_sleep: 2
        wait_timeout: 600
      no_log: true
      vars:
        __backup_previous_replicas: >-
          {{ __backup_stopped_invokers.resources[0].metadata.annotations['lambdafs.cluster/replicas-before-restore']
             | default(0) }}
      when: __backup_previous_replicas | int > 0

- name: Enable and start the NameNodes of HopsFS
  ansible.builtin.include_tasks: hopsfs_namenodes.yml
  vars:
    __backup_namenodes_running: true
  when: groups['namenode_hopsfs'] | default([]) | length > 0

- name: Record that the restore has ended
  ansible.builtin.import_role:
    name: lambdafs.cluster.state
    tasks_from: operation.yml
  vars:
    _state_finished:
      restore: [namenodes]

- name: Record that the NameNodes are unblocked
  ansible.builtin.set_fact:
    __backup_is_blocked: false
