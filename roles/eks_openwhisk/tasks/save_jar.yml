---
- name: Read the NameNodes' JVM options
  kubernetes.core.k8s_info:
    kubeconfig: "{{ __lambdafs_kubeconfig }}"
    kind: Secret
    namespace: "{{ lambdafs_openwhisk_namespace }}"
    name: "{{ __eks_openwhisk_environment }}"
  register: __eks_openwhisk_saved_environment
  no_log: true

# From OpenWhisk, because the new build may have overwritten the jar's file
- name: Save the registered NameNode jar
  lambdafs.cluster._whisk_saved_jar:
    api_host: "{{ lambdafs_openwhisk_api_host }}"
    auth: "{{ __eks_openwhisk_keys.system }}"
    ca_file: "{{ __eks_openwhisk_ca }}"
    action: "{{ (__eks_openwhisk_replaced or _eks_openwhisk_registered.deployments)[0].name }}"
  register: __eks_openwhisk_saved
  connection: "{{ __eks_openwhisk_client_connection }}"
  delegate_to: "{{ eks_openwhisk_client }}"
