---
# Every control node takes the key from this Secret. namenodes.yml gives it to the clients and the actions
- name: Write the Secret with the NameNodes' key
  kubernetes.core.k8s:
    kubeconfig: "{{ __lambdafs_kubeconfig }}"
    state: present
    definition:
      apiVersion: v1
      kind: Secret
      type: Opaque
      metadata:
        name: "{{ lambdafs_openwhisk_release }}-namenode.auth"
        namespace: "{{ lambdafs_openwhisk_namespace }}"
        labels:
          release: "{{ lambdafs_openwhisk_release }}"
      data:
        namenode_auth: "{{ __eks_openwhisk_next_key | b64encode }}"
  register: __eks_openwhisk_stored_key
  no_log: true
  diff: false

- name: Use the stored key for the rest of the run
  ansible.builtin.set_fact:
    _eks_openwhisk_namenode_key: "{{ __eks_openwhisk_stored_key.result.data.namenode_auth | b64decode }}"
  no_log: true
