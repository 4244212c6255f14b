---
- name: Read the version of the NameNode configuration Secret
  kubernetes.core.k8s_info:
    kubeconfig: "{{ __lambdafs_kubeconfig }}"
    kind: Secret
    namespace: "{{ lambdafs_openwhisk_namespace }}"
    name: "{{ __eks_openwhisk_configuration }}"
  register: __eks_openwhisk_configured
  no_log: true
  when: __eks_openwhisk_responds and (_file_system_kept | default({})).result.metadata.resourceVersion is not defined

- name: Prepare the registration of the NameNode deployments
  when: __eks_openwhisk_responds
  connection: "{{ __eks_openwhisk_client_connection }}"
  delegate_to: "{{ eks_openwhisk_client }}"
  block:
    - name: Find and verify the NameNode jar
      ansible.builtin.import_tasks: jar.yml

    - name: Give the clients the key before the NameNodes require it
      ansible.builtin.include_tasks: send_namenode_key.yml
      when: _eks_openwhisk_namenode_key is truthy and _eks_openwhisk_registered.deployments | rejectattr('requires_key') is any
