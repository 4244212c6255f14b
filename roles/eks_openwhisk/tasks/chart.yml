---
- name: Check out the OpenWhisk Helm chart
  lambdafs.cluster._isolated:
    module: ansible.builtin.git
    arguments:
      repo: "{{ __eks_openwhisk_chart_git }}"
      version: "{{ eks_openwhisk_chart_git_version }}"
      dest: "{{ __eks_openwhisk_checkout }}"
  register: _eks_openwhisk_git
  when: __eks_openwhisk_chart_git | length > 0

- name: List the load balancer's subnets, and the addresses that a public one must admit
  lambdafs.cluster.aws_deployment_info:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_cluster_name }}"
    project: "{{ lambdafs_project }}"
    kinds: "{{ ['subnets'] + ([] if eks_openwhisk_internal | bool else ['instances', 'elastic_ips', 'security_groups']) }}"
    user_subnets: true
  register: __eks_openwhisk_callers
  when: __lambdafs_on_aws and eks_openwhisk_ingress_type == 'LoadBalancer'

- name: Report images whose tag has moved
  ansible.builtin.debug:
    msg: >-
      The registry has another image than the deployment for {{ __eks_openwhisk_moved_images | join(', ') }}.
      {{ 'This upgrade switches to it, which replaces the NameNodes' if __eks_openwhisk_follows_tags
         else 'The deployment keeps its own; playbooks/upgrade.yml --tags openwhisk switches to the new one' }}
  when: __eks_openwhisk_moved_images | length > 0

- name: Install or upgrade the release
  ansible.builtin.import_tasks: helm.yml
