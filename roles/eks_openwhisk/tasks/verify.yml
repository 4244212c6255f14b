---
# Runs on the control node; the API is called from eks_openwhisk_client
- name: Find the OpenWhisk release and its API
  ansible.builtin.import_tasks: find.yml

- name: Check the Helm release unless this run has deployed it
  ansible.builtin.include_tasks:
    file: check_release.yml
    apply:
      tags: [openwhisk, health]
  when: __eks_openwhisk_has_cluster and _eks_openwhisk_release is not defined
  tags: [openwhisk, health]

- name: Check the scheme of the load balancer
  ansible.builtin.assert:
    that: __eks_openwhisk_problem | length == 0
    fail_msg: "{{ __eks_openwhisk_problem }}: run site.yml, which recreates the Service"
    quiet: true
  vars:
    __eks_openwhisk_problem: >-
      {{ __eks_openwhisk_services | lambdafs.cluster._scheme_problem(__eks_openwhisk_values.whisk.ingress) }}
  when: __eks_openwhisk_has_cluster and not ansible_check_mode
  tags: [openwhisk, health]

- name: Wait for the OpenWhisk API to respond
  ansible.builtin.import_tasks: wait_for_api.yml
  tags: [openwhisk, health]

- name: Invoke a test action
  ansible.builtin.import_tasks: test_action.yml
  tags: [openwhisk, health]

- name: Send a request to every NameNode deployment
  lambdafs.cluster.whisk_deployments_info:
    api_host: "{{ lambdafs_openwhisk_api_host }}"
    auth: "{{ __eks_openwhisk_keys.system }}"
    ca_file: "{{ __eks_openwhisk_ca }}"
    prefix: "{{ eks_openwhisk_namenode_prefix }}"
    key: "{{ _eks_openwhisk_namenode_key }}"
    reach: true
  register: _eks_openwhisk_registered
  connection: "{{ __eks_openwhisk_client_connection }}"
  delegate_to: "{{ eks_openwhisk_client }}"
  when: __eks_openwhisk_responds
  tags: [openwhisk, health]

- name: List OpenWhisk's PersistentVolumeClaims
  kubernetes.core.k8s_info:
    kubeconfig: "{{ __lambdafs_kubeconfig }}"
    kind: PersistentVolumeClaim
    namespace: "{{ lambdafs_openwhisk_namespace }}"
  register: __eks_openwhisk_claims
  when: __eks_openwhisk_has_cluster
  tags: [openwhisk, health]

- name: Check that all NameNode deployments respond and all volumes are bound
  ansible.builtin.assert:
    that: __eks_openwhisk_problems | length == 0
    fail_msg: "{{ __eks_openwhisk_problems | join('\n') }}"
    quiet: true
  vars:
    __eks_openwhisk_problems: >-
      {{ _eks_openwhisk_registered.deployments
         | lambdafs.cluster._openwhisk_health_problems(__eks_openwhisk_wanted, __eks_openwhisk_claims.resources | default([]),
                                                       __lambdafs_kubeconfig, __lambdafs_namenode_cache) }}
  when: __eks_openwhisk_responds and not ansible_check_mode
  tags: [openwhisk, health]
