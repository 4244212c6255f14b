---
- name: Label the invoker nodes
  kubernetes.core.k8s:
    kubeconfig: "{{ __lambdafs_kubeconfig }}"
    state: patched
    kind: Node
    name: "{{ item }}"
    definition:
      metadata:
        labels:
          openwhisk-role: "{{ eks_openwhisk_invoker_label }}"
  loop: "{{ __eks_openwhisk_cluster.unlabeled_nodes }}"

- name: Create the OpenWhisk namespace
  kubernetes.core.k8s:
    kubeconfig: "{{ __lambdafs_kubeconfig }}"
    state: present
    api_version: v1
    kind: Namespace
    name: "{{ lambdafs_openwhisk_namespace }}"
    definition:
      metadata:
        annotations: "{{ __eks_openwhisk_keys.system | lambdafs.cluster._creator_annotation }}"
  when: not __eks_openwhisk_cluster.has_namespace

- name: Create the TLS Secret so that the chart does not generate one
  kubernetes.core.k8s:
    kubeconfig: "{{ __lambdafs_kubeconfig }}"
    state: present
    definition:
      apiVersion: v1
      kind: Secret
      type: kubernetes.io/tls
      metadata:
        name: "{{ __eks_openwhisk_service }}"
        namespace: "{{ lambdafs_openwhisk_namespace }}"
      data: "{{ __eks_openwhisk_tls_data }}"
  no_log: true
  diff: false
  when: __eks_openwhisk_tls_differs

# Every action's pod mounts this Secret and cannot start without it. The role file_system fills it in
- name: Create an empty NameNode configuration Secret
  kubernetes.core.k8s:
    kubeconfig: "{{ __lambdafs_kubeconfig }}"
    state: present
    definition:
      apiVersion: v1
      kind: Secret
      type: Opaque
      metadata:
        name: "{{ __eks_openwhisk_configuration }}"
        namespace: "{{ lambdafs_openwhisk_namespace }}"
      stringData:
        hdfs-site.xml: "<configuration/>"
        core-site.xml: "<configuration/>"
        ndb-config.properties: ""
  no_log: true
  when:
    - not __eks_openwhisk_cluster.has_configuration
    - __eks_openwhisk_cluster.has_namespace or not ansible_check_mode
