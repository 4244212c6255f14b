---
- name: Create or update the EKS add-ons
  lambdafs.cluster.eks_addon:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_eks_cluster_name }}"
    name: "{{ item }}"
    version: "{{ lambdafs_eks_addon_versions[item] | default(omit) }}"
    replace_failed: "{{ __aws_eks_owner }}"
    preserve: true # its pods keep running while a failed add-on is replaced
    resolve_conflicts: "{{ lambdafs_eks_addon_conflicts }}"
    service_account_role_arn: "{{ __aws_eks_addons[item].service_account_role_arn | default(omit) }}"
    configuration_values: "{{ __aws_eks_addons[item].configuration_values | default(omit) }}"
    tags: "{{ __lambdafs_tags }}"
    purge_tags: false
    wait: false
    wait_timeout: "{{ lambdafs_eks_timeout }}"
  loop: "{{ __aws_eks_addons | list }}"
  register: __aws_eks_created_addons

- name: List the existing node groups
  lambdafs.cluster.eks_nodegroup_info:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_eks_cluster_name }}"
    names: "{{ __aws_eks_groups | map(attribute='name') }}"
  register: __aws_eks_found_groups

- name: Prepare node groups that are new or stopped
  ansible.builtin.include_tasks: prepare_nodes.yml
  when: __aws_eks_group_plan.values() is any

- name: Apply the settings of the node groups
  ansible.builtin.import_tasks: node_groups.yml
  vars:
    __aws_eks_applied: "{{ __aws_eks_groups }}"

- name: Warn that existing invoker nodes stay in their Availability Zones
  ansible.builtin.debug:
    msg: >-
      The node group {{ item.name }} spans several Availability Zones, expected one with lambdafs_single_zone. EKS cannot move
      it. To replace it, with downtime for λFS but no loss of data, run aws eks delete-nodegroup --region {{ lambdafs_region }}
      --cluster-name {{ lambdafs_eks_cluster_name }} --nodegroup-name {{ item.name }}, and then site.yml
  loop: "{{ __aws_eks_groups | selectattr('single_zone') }}"
  loop_control:
    label: "{{ item.name }}"
  when: __aws_eks_group_subnets | length > 1

- name: Check the sizes of the node groups
  ansible.builtin.import_tasks: check_sizes.yml
  vars:
    __aws_eks_nodegroups: "{{ __aws_eks_created_groups.results | map(attribute='nodegroup') }}"
  when: not ansible_check_mode
