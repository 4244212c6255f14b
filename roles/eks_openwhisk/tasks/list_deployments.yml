---
- name: List the registered NameNode deployments
  lambdafs.cluster.whisk_deployments_info:
    api_host: "{{ lambdafs_openwhisk_api_host }}"
    auth: "{{ __eks_openwhisk_keys.system }}"
    ca_file: "{{ __eks_openwhisk_ca }}"
    prefix: "{{ eks_openwhisk_namenode_prefix }}"
    key: "{{ _eks_openwhisk_namenode_key }}"
  register: _eks_openwhisk_registered
  connection: "{{ __eks_openwhisk_client_connection }}"
  delegate_to: "{{ eks_openwhisk_client }}"
  when: __eks_openwhisk_responds
