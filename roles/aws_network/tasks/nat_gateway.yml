---
- name: Allocate an Elastic IP for the NAT gateway
  lambdafs.cluster._aws_retry:
    module: amazon.aws.ec2_eip
    region: "{{ lambdafs_region }}"
    in_vpc: true
    tags: "{{ __lambdafs_tags | combine({'Name': lambdafs_cluster_name ~ '-nat'}) }}"
  register: __aws_network_address
  when: _aws_network_steps.elastic_ip

- name: Start creating the NAT gateway
  lambdafs.cluster._aws_retry:
    module: amazon.aws.ec2_vpc_nat_gateway
    region: "{{ lambdafs_region }}"
    subnet_id: "{{ __aws_network_plan.public.subnet_ids | first }}"
    allocation_id: >-
      {{ __aws_network_resources.elastic_ips | map(attribute='id') | first
         | default(__aws_network_address.allocation_id | default(__aws_network_placeholder_id, true)) }}
    if_exist_do_not_create: true
    wait: false
    tags: "{{ __lambdafs_tags | combine({'Name': lambdafs_cluster_name ~ '-nat'}) }}"
    purge_tags: false
  register: __aws_network_nat
  when: _aws_network_steps.nat_gateway
