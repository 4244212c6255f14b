---
- name: Create the OpenWhisk namespace
  kubernetes.core.k8s:
    kubeconfig: "{{ lambdafs_kubeconfig }}"
    state: present
    api_version: v1
    kind: Namespace
    name: "{{ lambdafs_openwhisk_namespace }}"
  register: __eks_openwhisk_created_namespace
  when: __eks_openwhisk_has_cluster and __eks_openwhisk_live | length == 0 # it exists if the release's Secrets do

- name: Create the TLS Secret so that the chart does not generate one
  kubernetes.core.k8s:
    kubeconfig: "{{ lambdafs_kubeconfig }}"
    state: present
    definition:
      apiVersion: v1
      kind: Secret
      type: kubernetes.io/tls
      metadata:
        name: "{{ __eks_openwhisk_service }}"
        namespace: "{{ lambdafs_openwhisk_namespace }}"
      data:
        tls.crt: "{{ __eks_openwhisk_chain | b64encode }}"
        tls.key: "{{ lookup('ansible.builtin.file', __eks_openwhisk_key_path, rstrip=false) | b64encode }}"
  no_log: true
  diff: false
  when: __eks_openwhisk_has_cluster and __eks_openwhisk_certificate_path is file

- name: Check whether the NameNode configuration Secret exists
  kubernetes.core.k8s_info:
    kubeconfig: "{{ lambdafs_kubeconfig }}"
    kind: Secret
    namespace: "{{ lambdafs_openwhisk_namespace }}"
    name: "{{ __eks_openwhisk_configuration }}"
  register: __eks_openwhisk_configured
  no_log: true
  when: __eks_openwhisk_has_cluster

# Every action's pod mounts this Secret and cannot start without it. The role file_system fills it in
- name: Create an empty NameNode configuration Secret
  kubernetes.core.k8s:
    kubeconfig: "{{ lambdafs_kubeconfig }}"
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
  when:
    - __eks_openwhisk_has_cluster and __eks_openwhisk_configured.resources | length == 0
    - not (ansible_check_mode and __eks_openwhisk_created_namespace is changed)

- name: Install or upgrade the release
  ansible.builtin.import_tasks: chart.yml

# nginx reads its certificate only at startup. If the load balancer has one from IAM, clients never see nginx's
- name: Restart nginx if its certificate changed
  kubernetes.core.k8s:
    kubeconfig: "{{ lambdafs_kubeconfig }}"
    state: patched
    api_version: apps/v1
    kind: Deployment
    namespace: "{{ lambdafs_openwhisk_namespace }}"
    name: "{{ __eks_openwhisk_service }}"
    definition:
      spec:
        template:
          metadata:
            annotations:
              lambdafs.cluster/certificate: >-
                {{ lookup('ansible.builtin.file', __eks_openwhisk_certificate_path, rstrip=false) | hash('sha256') }}
    wait: true
    wait_timeout: "{{ eks_openwhisk_timeout }}"
  when:
    - __eks_openwhisk_has_cluster and __eks_openwhisk_certificate_path is file
    - __eks_openwhisk_iam is skipped
    - not (ansible_check_mode and _eks_openwhisk_release is changed)
