---
# Runs on the control node. Updating the Secret marks every running NameNode as outdated, so any later run finishes an interrupted
# restart
- name: Find the OpenWhisk API
  ansible.builtin.import_tasks: find.yml

- name: Inspect the cluster
  ansible.builtin.import_tasks: inspect_cluster.yml

- name: Compute the NameNodes' limits unless they are known
  ansible.builtin.include_tasks: capacity.yml
  when: _eks_openwhisk_capacity is not defined or _eks_openwhisk_capacity is failed

- name: Mark the running NameNodes as outdated
  kubernetes.core.k8s:
    kubeconfig: "{{ __lambdafs_kubeconfig }}"
    state: patched
    kind: Secret
    namespace: "{{ lambdafs_openwhisk_namespace }}"
    name: "{{ __eks_openwhisk_configuration }}"
    definition:
      metadata:
        annotations:
          lambdafs.cluster/restarted-at: "{{ now(utc=true).isoformat() }}"
  no_log: true
  diff: false

- name: Register the NameNodes and stop the outdated ones
  ansible.builtin.import_tasks: namenodes.yml

# restart_pod.yml skips its test action when main.yml calls it, so an invoker may still be starting
- name: Wait until the restarted invokers run actions
  ansible.builtin.include_tasks: test_action.yml
  when: __eks_openwhisk_successor is defined
