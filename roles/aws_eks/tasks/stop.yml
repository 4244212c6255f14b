---
- name: List the node groups, once EKS accepts their updates
  lambdafs.cluster.aws_deployment_info:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_cluster_name }}"
    project: "{{ lambdafs_project }}"
    kinds: [eks_nodegroups]
  register: __aws_eks_running
  until: _aws_eks_defers_waits | default(false) or __aws_eks_running is failed or __aws_eks_stop_plan.busy | length == 0
  retries: "{{ __aws_eks_retries }}"
  delay: 5

- name: Delete failed node groups, which EKS cannot scale
  lambdafs.cluster.eks_nodegroup:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ item.cluster_name }}"
    name: "{{ item.nodegroup_name }}"
    state: absent
    wait: false
  loop: "{{ __aws_eks_stop_plan.delete }}"
  loop_control:
    label: "{{ item.nodegroup_name }}"

# Tag first: after an interrupted run, site.yml would otherwise mistake the size of zero for an autoscaler's choice
- name: Tag the node groups so that the next start restores their size
  lambdafs.cluster.eks_nodegroup: &group
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ item.cluster_name }}"
    name: "{{ item.nodegroup_name }}"
    node_role: "{{ item.node_role }}"
    subnets: "{{ item.subnets }}"
    tags:
      DesiredSize: "0"
    purge_tags: false
    wait: false # a degraded group never becomes active
    wait_timeout: "{{ lambdafs_instance_timeout }}"
  loop: "{{ __aws_eks_stop_plan.scale }}"
  loop_control:
    label: "{{ item.nodegroup_name }}"

- name: Scale the node groups to zero
  lambdafs.cluster.eks_nodegroup:
    <<: *group
    min_size: 0
    desired_size: 0
  loop: "{{ __aws_eks_stop_plan.scale }}"
  loop_control:
    label: "{{ item.nodegroup_name }}"

# NameNodes that are still running would lose their database
- name: Drain and terminate the nodes
  when: __aws_eks_stop_plan.released | length > 0 and not ansible_check_mode
  block:
    - name: Give EKS time to drain the nodes
      amazon.aws.ec2_instance_info: &nodes
        region: "{{ lambdafs_region }}"
        filters:
          tag:eks:cluster-name: "{{ __aws_eks_stop_plan.released | map(attribute='cluster_name') | unique }}"
          tag:eks:nodegroup-name: "{{ __aws_eks_stop_plan.released | map(attribute='nodegroup_name') }}"
          instance-state-name: [pending, running]
      register: __aws_eks_draining
      until: >-
        __aws_eks_draining.instances | default([none]) | length == 0
        or __aws_eks_draining.attempts | default(0) * 5 >= lambdafs_instance_timeout | int / 5
      retries: "{{ lambdafs_instance_timeout }}"
      delay: 5

    # PodDisruptionBudgets keep the last replicas of CoreDNS and the EBS CSI driver, and EKS waits up to 30 minutes for them
    - name: Terminate the nodes that cannot be drained
      amazon.aws.ec2_instance:
        region: "{{ lambdafs_region }}"
        instance_ids: "{{ __aws_eks_undrained }}"
        state: absent
        wait: false
      vars:
        __aws_eks_undrained: >-
          {{ __aws_eks_draining.instances | lambdafs.cluster._tagged(__aws_eks_owner) | map(attribute='instance_id') }}
      when: __aws_eks_undrained | length > 0

    - name: Wait until EKS has terminated the nodes without the deployment's tags
      amazon.aws.ec2_instance_info: *nodes
      register: __aws_eks_remaining
      until: __aws_eks_remaining.instances | default([none]) | length == 0
      retries: "{{ __aws_eks_retries }}"
      delay: 5
      when: __aws_eks_draining.instances | length > 0 and not _aws_eks_defers_waits | default(false)

- name: Fail if a failed node group belongs to someone else
  ansible.builtin.fail:
    msg: >-
      {{ __aws_eks_stop_plan.stuck | map(attribute='nodegroup_name') | join(', ') }} has failed and lacks the deployment's tags,
      expected a node group that can be scaled to zero: delete it if it is yours
  when: __aws_eks_stop_plan.stuck | length > 0 and not _aws_eks_defers_waits | default(false)
