---
- name: Report the security group rules to be removed
  ansible.builtin.debug:
    msg: "{{ __aws_network_group_plan.removed }}"
  when: _aws_network_steps.security_group and __aws_network_group_plan.removed | length > 0

- name: Create or update the security group
  amazon.aws.ec2_security_group:
    region: "{{ lambdafs_region }}"
    name: "{{ __aws_network_group_plan.name }}"
    description: "Members of cluster {{ lambdafs_cluster_name }}, and SSH from its operator"
    vpc_id: "{{ __aws_network_plan.vpc.id }}"
    rules: "{{ __aws_network_group_plan.rules }}"
    rules_egress:
      - proto: all
        cidr_ip: 0.0.0.0/0
    tags: "{{ __aws_network_group_plan.tags }}"
    purge_tags: false
  when: _aws_network_steps.security_group
