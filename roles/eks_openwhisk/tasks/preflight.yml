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
  ansible.builtin.assert:
    that: __eks_openwhisk_problems | length == 0
    fail_msg: "{{ __eks_openwhisk_problems | join('; ') }}"
    quiet: true
  vars:
    __eks_openwhisk_problems: >-
      {{ __lambdafs_blank_problems or __eks_openwhisk_given | lambdafs.cluster._openwhisk_settings_problems }}
    __eks_openwhisk_given:
      helm: "{{ __eks_openwhisk_helm.stdout | default('') }}"
      values: "{{ eks_openwhisk_values }}"
      keys:
        - "{{ eks_openwhisk_auth_system | lambdafs.cluster._or_empty }}"
        - "{{ eks_openwhisk_auth_guest | lambdafs.cluster._or_empty }}"
      tls_files: ["{{ __eks_openwhisk_tls_certificate_file }}", "{{ __eks_openwhisk_tls_key_file }}"]
      memory_mb: ["{{ eks_openwhisk_namenode_memory_mb | int }}", "{{ eks_openwhisk_memory_limits_mb.max | int }}"]
      concurrency: ["{{ eks_openwhisk_namenode_concurrency | int }}", "{{ eks_openwhisk_concurrency_limits.max | int }}"]
      jar: "{{ eks_openwhisk_namenode_jar | lambdafs.cluster._or_empty }}"
      checksum: "{{ eks_openwhisk_namenode_jar_checksum | lambdafs.cluster._or_empty }}"
      invoker: "{{ __eks_openwhisk_values.invoker }}"
      scheduler: "{{ __eks_openwhisk_values.scheduler.enabled }}"
      secret: "{{ __eks_openwhisk_configuration }}"

- name: Identify the Kubernetes cluster
  ansible.builtin.import_tasks: identify.yml

- name: Check the capacity of the invoker nodes
  ansible.builtin.import_tasks: capacity.yml

- name: Check that every container image can be pulled
  lambdafs.cluster.openwhisk_images_info:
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
    kinds: ["{{ eks_openwhisk_namenode_kind }}", "nodejs:default"]
    # Any version that the chart accepts gives the same images
    kubernetes_version: "{{ '1.35' if lambdafs_eks_version == 'auto' else lambdafs_eks_version }}"
    timeout: "{{ eks_openwhisk_image_check_timeout }}"
  register: __eks_openwhisk_images
  when:
    - eks_openwhisk_image_check | bool
    - ansible_run_tags | intersect(['all', 'preflight', 'eks', 'openwhisk', 'install']) | length > 0
