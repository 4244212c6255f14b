---
- name: Invoke a NameNode
  lambdafs.cluster._whisk_namenode_probe:
    api_host: "{{ lambdafs_openwhisk_api_host }}"
    ca_file: "{{ __eks_openwhisk_ca }}"
    key: "{{ _eks_openwhisk_namenode_key }}"
    action: "{{ eks_openwhisk_namenode_prefix }}0"
    timeout: 0
  register: __eks_openwhisk_first_answer
  connection: "{{ __eks_openwhisk_client_connection }}"
  delegate_to: "{{ eks_openwhisk_client }}"

# After a Java Error, the image's runtime never responds. Only the log distinguishes that from a slow start
- name: Find out why the NameNode has not responded
  when: __eks_openwhisk_first_answer.problem | length > 0
  block:
    - name: Fail if the NameNode has logged a failed start
      lambdafs.cluster._openwhisk_namenode_diagnosis: &diagnosis
        kubeconfig: "{{ __lambdafs_kubeconfig }}"
        namespace: "{{ lambdafs_openwhisk_namespace }}"
        release: "{{ lambdafs_openwhisk_release }}"
        since: "{{ __eks_openwhisk_first_answer.began }}"
        timeout: 10

    - name: Wait for the NameNode to respond
      lambdafs.cluster._whisk_namenode_probe:
        api_host: "{{ lambdafs_openwhisk_api_host }}"
        ca_file: "{{ __eks_openwhisk_ca }}"
        key: "{{ _eks_openwhisk_namenode_key }}"
        action: "{{ eks_openwhisk_namenode_prefix }}0"
        timeout: "{{ eks_openwhisk_pod_start_timeout }}"
      register: __eks_openwhisk_last_answer
      connection: "{{ __eks_openwhisk_client_connection }}"
      delegate_to: "{{ eks_openwhisk_client }}"

    - name: Fail with the NameNode's exception
      lambdafs.cluster._openwhisk_namenode_diagnosis:
        <<: *diagnosis
        failure: "{{ __eks_openwhisk_last_answer.problem }}"
      when: __eks_openwhisk_last_answer.problem | length > 0
