---
- name: Create or update the VPC
  amazon.aws.ec2_vpc_net:
    region: "{{ lambdafs_region }}"
    vpc_id: "{{ __aws_network_plan.vpc.id if __aws_network_plan.vpc.exists else omit }}"
    name: "{{ lambdafs_vpc_name }}"
    cidr_block: "{{ lambdafs_vpc_cidr }}"
    dns_support: true
    dns_hostnames: true
    multi_ok: "{{ not __aws_network_plan.vpc.exists }}"
    tags: "{{ __lambdafs_tags }}"
    purge_tags: false
  register: __aws_network_vpc
  when: _aws_network_steps.vpc

- name: Create or update the internet gateway
  amazon.aws.ec2_vpc_igw:
    region: "{{ lambdafs_region }}"
    vpc_id: "{{ __aws_network_plan.vpc.id }}"
    internet_gateway_id: "{{ __aws_network_resources.internet_gateways | map(attribute='id') | first | default(omit) }}"
    tags: >-
      {{ omit if __aws_network_plan.vpc.is_external and not __aws_network_resources.internet_gateways
         else __lambdafs_tags | combine({'Name': lambdafs_cluster_name ~ '-igw'}) }}
    purge_tags: false
  register: __aws_network_internet_gateway
  when: _aws_network_steps.internet_gateway
