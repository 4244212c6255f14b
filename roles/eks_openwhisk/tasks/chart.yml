---
- name: Check out the OpenWhisk Helm chart
  lambdafs.cluster._isolated:
    module: ansible.builtin.git
    arguments:
      repo: "{{ eks_openwhisk_chart_git }}"
      version: "{{ eks_openwhisk_chart_git_version }}"
      dest: "{{ __eks_openwhisk_checkout }}"
  register: _eks_openwhisk_git
  when: eks_openwhisk_chart_git | length > 0

- name: List the load balancer's subnets, and the addresses that a public one must admit
  lambdafs.cluster.aws_deployment_info:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_cluster_name }}"
    project: "{{ lambdafs_project }}"
    kinds: "{{ ['subnets'] + ([] if eks_openwhisk_internal | bool else ['instances', 'elastic_ips', 'security_groups']) }}"
  register: __eks_openwhisk_callers
  when: eks_openwhisk_ingress_type == 'LoadBalancer'

- name: Read the Service of the OpenWhisk API
  kubernetes.core.k8s_info:
    kubeconfig: "{{ lambdafs_kubeconfig }}"
    kind: Service
    namespace: "{{ lambdafs_openwhisk_namespace }}"
    name: "{{ __eks_openwhisk_service }}"
  register: __eks_openwhisk_service_before
  when: __eks_openwhisk_has_cluster and __eks_openwhisk_live | length > 0

- name: Install or upgrade the OpenWhisk Helm release
  lambdafs.cluster.helm_release:
    kubeconfig: "{{ lambdafs_kubeconfig }}"
    release: "{{ lambdafs_openwhisk_release }}"
    namespace: "{{ lambdafs_openwhisk_namespace }}"
    chart: "{{ __eks_openwhisk_chart_path }}"
    repository: "{{ eks_openwhisk_chart_repository }}"
    version: "{{ eks_openwhisk_chart_version }}"
    checksum: "{{ eks_openwhisk_chart_checksum }}"
    origin: "{{ _eks_openwhisk_git.after | default('') }}"
    json_files: "{{ __eks_openwhisk_json_files }}"
    objects: "{{ [__eks_openwhisk_puller] if eks_openwhisk_image_pull_ahead | bool else [] }}"
    # The chart has no switch for this Job, which needs GitHub and npm. Only the event providers need what it installs
    skip_templates: >-
      {{ [] if eks_openwhisk_event_providers | bool else ['install-packages-job.yaml', 'install-packages-cm.yaml'] }}
    recreate_services: "{{ [__eks_openwhisk_service] if __eks_openwhisk_must_recreate else [] }}"
    image_registry: "{{ eks_openwhisk_image_registry }}"
    image_digests: "{{ eks_openwhisk_image_digests }}"
    values: "{{ __eks_openwhisk_values }}"
    secret_values: "{{ __eks_openwhisk_secret_values }}"
    first_values: "{{ __eks_openwhisk_first_values }}"
    timeout: "{{ eks_openwhisk_timeout }}"
  register: _eks_openwhisk_release
  check_mode: "{{ ansible_check_mode or __eks_openwhisk_only_asks }}"
  changed_when: _eks_openwhisk_release is changed and not __eks_openwhisk_only_asks
  when:
    - __eks_openwhisk_has_cluster
    - not (ansible_check_mode and _eks_openwhisk_git is changed)

- name: Report Kubernetes objects that drifted from the Helm release
  ansible.builtin.debug:
    msg: "{{ _eks_openwhisk_release.drift }}"
  when: _eks_openwhisk_release.drift | default([]) | length > 0
