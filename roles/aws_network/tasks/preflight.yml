---
- name: List what this deployment has of a network, less what this run has just listed
  lambdafs.cluster.aws_deployment_info:
    cluster_name: "{{ lambdafs_cluster_name }}"
    project: "{{ lambdafs_project }}"
    region: "{{ lambdafs_region }}"
    kinds: "{{ (__aws_network_kinds + (['eks_clusters'] if lambdafs_eks | bool else [])) | difference(__lambdafs_listed) }}"
  vars:
    __aws_network_kinds: [subnets, internet_gateways, elastic_ips, nat_gateways, route_tables, security_groups]
  register: __aws_network_found

- name: Look for the VPC that the settings name by id, or else the deployment's own
  amazon.aws.ec2_vpc_net_info:
    region: "{{ lambdafs_region }}"
    filters: >-
      {{ {'vpc-id': lambdafs_vpc_id} if lambdafs_vpc_id
         else {'tag:Cluster': lambdafs_cluster_name, 'tag:Project': lambdafs_project} }}
  register: __aws_network_known

- name: Look for a VPC of the wanted name, where the deployment has none
  amazon.aws.ec2_vpc_net_info:
    region: "{{ lambdafs_region }}"
    filters:
      tag:Name: "{{ lambdafs_vpc_name }}"
  register: __aws_network_named
  when: lambdafs_vpc_id | length == 0 and __aws_network_known.vpcs | length == 0

- name: Refuse a VPC that cannot be told from another
  ansible.builtin.assert:
    that: __aws_network_vpc_ids | length <= 1
    fail_msg: >-
      Found {{ __aws_network_vpc_ids | length }} VPCs for cluster {{ lambdafs_cluster_name }}, named
      {{ lambdafs_vpc_name }} or tagged by it: {{ __aws_network_vpc_ids | join(', ') }}; expected one at most:
      name the one to use in lambdafs_vpc_id.
    quiet: true

- name: Refuse an existing VPC that is not there
  ansible.builtin.assert:
    that: lambdafs_vpc_id | length == 0 or __aws_network_named_vpcs | length == 1
    fail_msg: >-
      Found no VPC {{ lambdafs_vpc_id }} in {{ lambdafs_region }}; expected the existing VPC that lambdafs_vpc_id
      names: correct it, or leave it empty to have a VPC made.
    quiet: true

- name: Refuse subnets that an existing VPC cannot hold
  ansible.builtin.assert:
    that: __aws_network_existing_cidrs | select('ansible.utils.supernet_of', item) | length > 0
    fail_msg: >-
      Found subnet {{ item }} in the settings, but VPC {{ __aws_network_existing.id }} spans
      {{ __aws_network_existing_cidrs | join(', ') }}: set lambdafs_vpc_cidr, or lambdafs_public_subnet_cidrs and
      lambdafs_private_subnet_cidrs, to free ranges of it.
    quiet: true
  loop: "{{ __lambdafs_public_subnet_cidrs + __lambdafs_private_subnet_cidrs }}"
  when: __aws_network_existing | length > 0
