---
- name: Route the public subnets to the Internet gateway
  amazon.aws.ec2_vpc_route_table:
    region: "{{ lambdafs_region }}"
    vpc_id: "{{ __aws_network_vpc_id }}"
    lookup: "{{ 'id' if __aws_network_table else 'tag' }}"
    route_table_id: "{{ __aws_network_table | default(omit, true) }}"
    subnets: "{{ __aws_network_table_subnets }}"
    routes:
      - dest: 0.0.0.0/0
        gateway_id: "{{ __aws_network_table_gateway }}"
    tags: "{{ __lambdafs_tags | combine({'Name': __aws_network_table_name}) }}"
    purge_tags: false
  when: not __aws_network_routed
