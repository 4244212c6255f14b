---
# Runs on the control node before an upgrade; changes nothing
- name: Load the OpenWhisk credentials
  ansible.builtin.import_tasks: inspect.yml

- name: List the Helm release
  ansible.builtin.import_tasks: list_release.yml
  when: __eks_openwhisk_has_cluster

- name: Read the values of the Helm release
  lambdafs.cluster._isolated:
    module: ansible.builtin.command
    arguments:
      argv:
        - helm
        - get
        - values
        - "{{ lambdafs_openwhisk_release }}"
        - --output=json
        - --kubeconfig={{ __lambdafs_kubeconfig }}
        - --namespace={{ lambdafs_openwhisk_namespace }}
  register: _eks_openwhisk_release_values
  check_mode: false
  changed_when: false
  no_log: true
  when: _eks_openwhisk_listed_releases.stdout | default('[]') | from_json | length > 0

- name: List the Kubernetes nodes
  kubernetes.core.k8s_info:
    kubeconfig: "{{ __lambdafs_kubeconfig }}"
    kind: Node
  register: __eks_openwhisk_nodes
  when: __eks_openwhisk_has_cluster

- name: Check that every invoker has a ready node
  ansible.builtin.assert:
    that: __eks_openwhisk_free_nodes | length >= eks_openwhisk_invoker_replicas | int
    fail_msg: >-
      {{ __eks_openwhisk_free_nodes | length }} nodes with openwhisk-role={{ eks_openwhisk_invoker_label }} are ready and
      schedulable, expected {{ eks_openwhisk_invoker_replicas }}, one for each invoker: see
      kubectl get nodes --kubeconfig {{ __lambdafs_kubeconfig | quote }};
      playbooks/start.yml --tags openwhisk starts stopped nodes
    quiet: true
  when: __eks_openwhisk_has_cluster and eks_openwhisk_affinity | bool

- name: Look up the load balancer's certificate in IAM
  ansible.builtin.import_tasks: upload_certificate.yml
  check_mode: true

- name: Inspect the cluster
  ansible.builtin.import_tasks: inspect_cluster.yml

- name: Check OpenWhisk's storage
  ansible.builtin.import_tasks: check_storage.yml

- name: Preview the Helm upgrade
  ansible.builtin.import_tasks: chart.yml
  vars:
    __eks_openwhisk_preview: true
