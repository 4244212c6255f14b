---
- name: List the deployment's network resources
  lambdafs.cluster.aws_deployment_info:
    cluster_name: "{{ lambdafs_cluster_name }}"
    project: "{{ lambdafs_project }}"
    region: "{{ lambdafs_region }}"
    # Skips the kinds that this run has already listed
    kinds: "{{ (__aws_network_kinds + (['eks_clusters'] if lambdafs_eks | bool else [])) | difference(__lambdafs_listed) }}"
  vars:
    __aws_network_kinds: [subnets, internet_gateways, elastic_ips, nat_gateways, route_tables, security_groups]
  register: _aws_network_found

- name: Find the VPC by ID or by the deployment's tags
  amazon.aws.ec2_vpc_net_info:
    region: "{{ lambdafs_region }}"
    filters: >-
      {{ {'vpc-id': __aws_network_vpc_id} if __aws_network_vpc_id
         else {'tag:Cluster': lambdafs_cluster_name, 'tag:Project': lambdafs_project} }}
  register: __aws_network_known

- name: Find the VPC by name if the deployment has none
  amazon.aws.ec2_vpc_net_info:
    region: "{{ lambdafs_region }}"
    filters:
      tag:Name: "{{ lambdafs_vpc_name }}"
  register: __aws_network_named
  when: __aws_network_vpc_id is falsy and __aws_network_known.vpcs | length == 0

- name: Find the internet gateway of an existing VPC
  amazon.aws.ec2_vpc_igw_info:
    region: "{{ lambdafs_region }}"
    filters:
      attachment.vpc-id: "{{ __aws_network_plan.vpc.id }}"
  register: __aws_network_vpc_gateways
  when: __lambdafs_subnet_ids | length == 0 and __aws_network_plan.vpc.is_external

# The modules that create subnets and security groups would take over one with the same CIDR or name
- name: List all subnets of the VPC
  amazon.aws.ec2_vpc_subnet_info:
    region: "{{ lambdafs_region }}"
    filters:
      vpc-id: "{{ __aws_network_vpcs | map(attribute='id') }}"
  register: __aws_network_vpc_subnets
  when: __aws_network_vpcs | length > 0 and __aws_network_lacks_subnets

- name: List all security groups of the VPC
  amazon.aws.ec2_security_group_info:
    region: "{{ lambdafs_region }}"
    filters:
      vpc-id: "{{ __aws_network_plan.vpc.id }}"
  register: __aws_network_vpc_groups
  when: __aws_network_vpcs | length > 0 and __aws_network_lacks_group

- name: Check that the settings fit the VPC and what it contains
  ansible.builtin.assert:
    that: __aws_network_problems | length == 0
    fail_msg: "{{ __aws_network_problems | join('\n') }}"
    quiet: true
  vars:
    __aws_network_problems: "{{ __aws_network_plan.problems + __aws_network_group_plan.problems }}"

- name: Check that VPC Block Public Access does not cut off new instances
  lambdafs.cluster._ec2_public_access:
    region: "{{ lambdafs_region }}"
    vpc_id: "{{ __aws_network_plan.vpc.id if __aws_network_plan.vpc.exists else '' }}"
    public_subnet_ids: "{{ __aws_network_plan.public.subnet_ids }}"
  when: __aws_network_lacks_group or _preflight_account.launching | default([]) | length > 0

- name: Warn that the NAT gateway is still billed
  ansible.builtin.debug:
    msg: >-
      lambdafs_nat_gateway is false, but {{ __aws_network_resources.nat_gateways | map(attribute='id') | join(', ') }} stays,
      and is billed until you delete it or tear the deployment down
  when: not lambdafs_nat_gateway | bool and __aws_network_resources.nat_gateways | length > 0
