---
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
