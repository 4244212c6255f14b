---
- name: Check that the kubeconfig of the EKS cluster exists
  ansible.builtin.assert:
    that: __eks_openwhisk_has_cluster
    fail_msg: "{{ __lambdafs_kubeconfig }} is missing, expected the file that the eks stage writes; run that stage first"
    quiet: true
  when: not ansible_check_mode

- name: Identify the Kubernetes cluster
  ansible.builtin.import_tasks: identify.yml

- name: Read the credentials of the installed OpenWhisk release
  kubernetes.core.k8s_info:
    kubeconfig: "{{ __lambdafs_kubeconfig }}"
    kind: Secret
    namespace: "{{ lambdafs_openwhisk_namespace }}"
    label_selectors: ["release={{ lambdafs_openwhisk_release }}"]
  register: __eks_openwhisk_secrets
  no_log: true
  when: __eks_openwhisk_has_cluster

- name: Reuse or generate the OpenWhisk credentials
  ansible.builtin.set_fact:
    __eks_openwhisk_keys: "{{ __eks_openwhisk_key_sources | lambdafs.cluster._select_keys }}"
    _eks_openwhisk_namenode_key: "{{ __eks_openwhisk_live.namenode | default('') }}"
  vars:
    __eks_openwhisk_key_sources:
      - system: "{{ eks_openwhisk_auth_system | lambdafs.cluster._or_empty }}"
        guest: "{{ eks_openwhisk_auth_guest | lambdafs.cluster._or_empty }}"
        database: "{{ eks_openwhisk_database_password | lambdafs.cluster._or_empty }}"
      - "{{ __eks_openwhisk_live }}"
      - "{{ __eks_openwhisk_saved_keys }}"
  no_log: true

- name: Check that the credentials match the installed release
  ansible.builtin.assert:
    that: item not in __eks_openwhisk_live or __eks_openwhisk_live[item] == __eks_openwhisk_keys[item]
    fail_msg: >-
      The configured {{ item }} key differs from the one in the release
      {{ lambdafs_openwhisk_release }}, expected the same, because OpenWhisk's database was initialized with it;
      leave the setting empty to use the one in the release
    quiet: true
  loop: [system, guest, database]
