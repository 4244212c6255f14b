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
    __eks_openwhisk_problems: "{{ __eks_openwhisk_checks | rejectattr('ok') | map(attribute='message') }}"
    __eks_openwhisk_checks:
      - ok: "{{ __eks_openwhisk_helm.stdout | default('') is match('v[34]\\.') }}"
        message: >-
          helm is {{ __eks_openwhisk_helm.stdout | default('') or 'not on PATH' }}, expected version 3 or 4;
          install it with make venv, or see https://helm.sh/docs/intro/install/
      - ok: "{{ __eks_openwhisk_values_with_keys | length == 0 }}"
        message: >-
          eks_openwhisk_values contains whisk.auth or db.auth, expected keys in eks_openwhisk_auth_system,
          eks_openwhisk_auth_guest and eks_openwhisk_database_password; move them there
      - ok: "{{ (eks_openwhisk_tls_certificate_file | length > 0) == (eks_openwhisk_tls_key_file | length > 0) }}"
        message: >-
          one of eks_openwhisk_tls_certificate_file and eks_openwhisk_tls_key_file is empty, expected both or neither
      - ok: "{{ __eks_openwhisk_given_keys | reject('match', __eks_openwhisk_key_form) | length == 0 }}"
        message: >-
          eks_openwhisk_auth_system or eks_openwhisk_auth_guest is malformed, expected UUID:SECRET with 64 letters and
          digits after the colon; correct it
      - ok: "{{ __eks_openwhisk_given_keys | select('match', __eks_openwhisk_public_keys) | length == 0 }}"
        message: >-
          eks_openwhisk_auth_system or eks_openwhisk_auth_guest is the chart's default, which is public;
          expected a key of your own, or an empty value to generate one
      - ok: "{{ eks_openwhisk_namenode_memory_mb | int <= eks_openwhisk_memory_limits_mb.max | int }}"
        message: >-
          eks_openwhisk_namenode_memory_mb is {{ eks_openwhisk_namenode_memory_mb }}, expected at most
          {{ eks_openwhisk_memory_limits_mb.max }}; lower it, or raise eks_openwhisk_memory_limits_mb
      - ok: "{{ eks_openwhisk_namenode_concurrency | int <= eks_openwhisk_concurrency_limits.max | int }}"
        message: >-
          eks_openwhisk_namenode_concurrency is {{ eks_openwhisk_namenode_concurrency }}, expected at most
          {{ eks_openwhisk_concurrency_limits.max }}; lower it, or raise eks_openwhisk_concurrency_limits
      - ok: "{{ not _eks_openwhisk_jar_is_url or eks_openwhisk_namenode_jar_checksum is match('[0-9a-f]{64}$') }}"
        message: >-
          eks_openwhisk_namenode_jar is a URL and eks_openwhisk_namenode_jar_checksum is
          '{{ eks_openwhisk_namenode_jar_checksum }}', expected the jar's SHA-256 in 64 digits
      - ok: >-
          {{ __eks_openwhisk_values.invoker.containerFactory.impl == 'kubernetes'
             and __eks_openwhisk_values.invoker.options is search(__eks_openwhisk_mounted) }}
        message: >-
          eks_openwhisk_values or eks_openwhisk_invoker_options override the options that give the NameNodes this deployment's
          configuration, expected invoker.containerFactory.impl 'kubernetes' and a whisk.kubernetes.pod-template with the
          Secret {{ __eks_openwhisk_configuration }}; remove the override

- name: Check that the NameNodes fit on the invoker nodes
  lambdafs.cluster.openwhisk_capacity_info:
    region: "{{ lambdafs_region }}"
    instance_type: "{{ lambdafs_eks_invoker_instance_type }}"
    nodes: "{{ [lambdafs_eks_invoker_count | int, lambdafs_eks_invoker_max_count | int] | max }}"
    deployments: "{{ eks_openwhisk_namenodes }}"
    kind: "{{ eks_openwhisk_namenode_kind }}"
    memory_mb: "{{ eks_openwhisk_namenode_memory_mb }}"
    millicpus: "{{ eks_openwhisk_namenode_millicpus }}"
    runtimes: "{{ eks_openwhisk_runtimes }}"
    invokers: "{{ eks_openwhisk_invoker_replicas }}"
    invoker_memory_mb: "{{ eks_openwhisk_invoker_heap_mb }}"
    offers_file: "{{ __lambdafs_offers_file }}"
  register: _eks_openwhisk_capacity

- name: Check that every container image can be pulled
  lambdafs.cluster.openwhisk_images_info:
    release: "{{ lambdafs_openwhisk_release }}"
    chart: "{{ eks_openwhisk_chart }}"
    git: "{{ eks_openwhisk_chart_git }}"
    git_version: "{{ eks_openwhisk_chart_git_version }}"
    repository: "{{ eks_openwhisk_chart_repository }}"
    version: "{{ eks_openwhisk_chart_version }}"
    checksum: "{{ eks_openwhisk_chart_checksum }}"
    json_files: "{{ __eks_openwhisk_json_files }}"
    values: "{{ __eks_openwhisk_values }}"
    image_registry: "{{ eks_openwhisk_image_registry }}"
    image_digests: "{{ eks_openwhisk_image_digests }}"
    kinds: ["{{ eks_openwhisk_namenode_kind }}", "nodejs:default"]
    kubernetes_version: "{{ lambdafs_eks_version }}"
    timeout: "{{ eks_openwhisk_image_check_timeout }}"
  register: __eks_openwhisk_images
  when:
    - eks_openwhisk_image_check | bool
    - ansible_run_tags | intersect(['all', 'preflight', 'eks', 'openwhisk', 'install']) | length > 0
