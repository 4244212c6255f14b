---
- name: List the deployment's AWS resources
  lambdafs.cluster.aws_deployment_info:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_cluster_name }}"
    project: "{{ lambdafs_project }}"
    eks_cluster_name: "{{ lambdafs_eks_cluster_name }}"
    kinds: "{{ __status_kinds }}"
    eks_support: true
  register: __status_listed

- name: List all resource types to confirm that nothing is deployed
  lambdafs.cluster.aws_deployment_info:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_cluster_name }}"
    project: "{{ lambdafs_project }}"
    eks_cluster_name: "{{ lambdafs_eks_cluster_name }}"
  register: __status_rest
  when: __status_listed.total == 0

- name: Report the other deployments if this one does not exist
  lambdafs.cluster._deployment_search:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_cluster_name }}"
    project: "{{ lambdafs_project }}"
    eks_cluster_name: "{{ lambdafs_eks_cluster_name }}"
    required: false
  when: __status_rest.total | default(1) == 0

- name: Read the deadline
  lambdafs.cluster._deadline:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_cluster_name }}"
    project: "{{ lambdafs_project }}"
    operation: report
  register: __status_deadline
  failed_when: false # the page shows the error

- name: Look up AWS prices
  ansible.builtin.import_role:
    name: lambdafs.cluster.aws_prices
  vars:
    aws_prices_instance_types: >-
      {{ __status_resources.instances | map(attribute='instance_type')
         + __status_resources.eks_nodegroups | map(attribute='instance_types') | flatten }}
    _aws_prices_spot_types: >-
      {{ __status_resources.instances | selectattr('instance_lifecycle', 'defined') | map(attribute='instance_type') }}
