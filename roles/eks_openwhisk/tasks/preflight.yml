---
- name: Read the Helm version
  lambdafs.cluster._isolated:
    module: ansible.builtin.command
    arguments:
      argv: [helm, version, --short]
  register: __eks_openwhisk_helm
  check_mode: false
  changed_when: false
  failed_when: false # the next task reports the problem

- name: Validate the OpenWhisk settings
  ansible.builtin.import_tasks: check_settings.yml

- name: Identify the Kubernetes cluster
  ansible.builtin.import_tasks: identify.yml

- name: Check the capacity of the invoker nodes
  ansible.builtin.import_tasks: capacity.yml

- name: Check that every container image can be pulled
  lambdafs.cluster._openwhisk_images_info:
    release: "{{ lambdafs_openwhisk_release }}"
    chart: "{{ __eks_openwhisk_given_chart }}"
    git: "{{ __eks_openwhisk_chart_git }}"
    git_version: "{{ eks_openwhisk_chart_git_version }}"
    repository: "{{ eks_openwhisk_chart_repository | lambdafs.cluster._or_empty }}"
    version: "{{ eks_openwhisk_chart_version | lambdafs.cluster._or_empty }}"
    checksum: "{{ eks_openwhisk_chart_checksum | lambdafs.cluster._or_empty }}"
    json_files: "{{ __eks_openwhisk_json_files }}"
    values: "{{ __eks_openwhisk_values }}"
    image_registry: "{{ eks_openwhisk_image_registry | lambdafs.cluster._or_empty }}"
    image_digests: "{{ eks_openwhisk_image_digests }}"
    registry_password: "{{ __eks_openwhisk_registry_password or omit }}"
    kubeconfig: "{{ __lambdafs_kubeconfig if __eks_openwhisk_has_cluster and not __eks_openwhisk_follows_tags else omit }}"
    namespace: "{{ lambdafs_openwhisk_namespace }}"
    kinds: ["{{ eks_openwhisk_namenode_kind }}", "nodejs:default"]
    # Any version that the chart accepts gives the same images
    kubernetes_version: "{{ '1.35' if lambdafs_eks_version == 'auto' else lambdafs_eks_version }}"
    timeout: "{{ eks_openwhisk_image_check_timeout }}"
  register: __eks_openwhisk_images
  when:
    - eks_openwhisk_image_check | bool
    - ansible_run_tags | intersect(['all', 'preflight', 'eks', 'openwhisk', 'install']) | length > 0
