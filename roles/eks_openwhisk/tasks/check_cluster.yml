---
# Checks the user's own cluster, after preflight.yml. On AWS, the role aws_eks creates a cluster that meets these requirements
- name: Load the OpenWhisk credentials
  ansible.builtin.import_tasks: inspect.yml

- name: Check the nodes' addresses, the node port, Pod Security and the DNS Service
  lambdafs.cluster._openwhisk_admission_info:
    kubeconfig: "{{ __lambdafs_kubeconfig }}"
    namespace: "{{ lambdafs_openwhisk_namespace }}"
    release: "{{ lambdafs_openwhisk_release }}"
    values: "{{ __eks_openwhisk_values }}"
    log_keeper: "{{ __eks_openwhisk_log_keeper if eks_openwhisk_kept_logs_mb | int > 0 else omit }}"
    subnet: >-
      {{ lambdafs_subnet | lambdafs.cluster._or_empty
         if eks_openwhisk_ingress_type == 'NodePort' and not eks_openwhisk_api_host | lambdafs.cluster._or_empty else '' }}
    timeout: "{{ eks_openwhisk_timeout }}"
  register: __eks_openwhisk_admission

- name: Check that nothing is in the way in the Kubernetes cluster
  ansible.builtin.assert:
    that: __eks_openwhisk_problems | length == 0
    fail_msg: "{{ __eks_openwhisk_problems | join('\n') }}"
    quiet: true
  vars:
    __eks_openwhisk_problems: >-
      {{ __eks_openwhisk_given | lambdafs.cluster._foreign_cluster_problems | list + __eks_openwhisk_admission.problems
         + __eks_openwhisk_storage.problems }}
    __eks_openwhisk_storage_facts: "{{ __eks_openwhisk_admission.storage }}"
    __eks_openwhisk_given:
      nodes: "{{ __eks_openwhisk_listed.nodes }}"
      values: "{{ __eks_openwhisk_values }}"
      release: "{{ lambdafs_openwhisk_release }}"
      namespace: "{{ lambdafs_openwhisk_namespace }}"
      is_foreign: >-
        {{ 'system' in __eks_openwhisk_live and __eks_openwhisk_keys.system != __eks_openwhisk_saved_keys.system | default('') }}
