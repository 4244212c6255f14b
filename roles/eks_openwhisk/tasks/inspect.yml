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
    __eks_openwhisk_keys:
      system: >-
        {{ eks_openwhisk_auth_system or __eks_openwhisk_live.system | default('') | b64decode
           or __eks_openwhisk_saved_keys.system | default(__eks_openwhisk_new_key, true) }}
      guest: >-
        {{ eks_openwhisk_auth_guest or __eks_openwhisk_live.guest | default('') | b64decode
           or __eks_openwhisk_saved_keys.guest | default(__eks_openwhisk_new_key, true) }}
      database: >-
        {{ eks_openwhisk_database_password or __eks_openwhisk_live.db_password | default('') | b64decode
           or __eks_openwhisk_saved_keys.database | default(__eks_openwhisk_random, true) }}
  no_log: true

- name: Check that the credentials match the installed release
  ansible.builtin.assert:
    that: >-
      item not in __eks_openwhisk_live
      or __eks_openwhisk_live[item] | b64decode == __eks_openwhisk_keys[__eks_openwhisk_key_name]
    fail_msg: >-
      The configured {{ __eks_openwhisk_key_name }} key differs from the one in the release
      {{ lambdafs_openwhisk_release }}, expected the same, because OpenWhisk's database was initialized with it;
      leave the setting empty to use the one in the release
    quiet: true
  vars:
    __eks_openwhisk_key_name: "{{ 'database' if item == 'db_password' else item }}"
  loop: [system, guest, db_password]
