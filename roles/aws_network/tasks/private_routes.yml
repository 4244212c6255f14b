---
- name: Wait until the NAT gateway is available
  amazon.aws.ec2_vpc_nat_gateway_info:
    region: "{{ lambdafs_region }}"
    nat_gateway_ids: ["{{ __aws_network_nat_gateway_id }}"]
  register: __aws_network_nat_state
  until: __aws_network_nat_state.result[0].state != 'pending'
  retries: "{{ (lambdafs_nat_gateway_timeout | int) // 5 }}"
  delay: 5
  when:
    - __aws_network_nat_gateway_id != __aws_network_unmade
    - __aws_network_resources.nat_gateways | selectattr('state', 'eq', 'available') | length == 0

- name: Refuse to route to a NAT gateway that did not come up
  ansible.builtin.assert:
    that: __aws_network_nat_state.result[0].state == 'available'
    fail_msg: >-
      Found NAT gateway {{ __aws_network_nat_gateway_id }} in state {{ __aws_network_nat_state.result[0].state }}
      ({{ __aws_network_nat_state.result[0].failure_message | default('no reason given') }}), expected available:
      delete it and run again.
    quiet: true
  when: __aws_network_nat_state is not skipped

- name: Route the private subnets to the NAT gateway
  amazon.aws.ec2_vpc_route_table:
    region: "{{ lambdafs_region }}"
    vpc_id: "{{ __aws_network_vpc_id }}"
    lookup: "{{ 'id' if __aws_network_table else 'tag' }}"
    route_table_id: "{{ __aws_network_table | default(omit, true) }}"
    subnets: "{{ __aws_network_table_subnets }}"
    routes: >-
      {{ [{'dest': '0.0.0.0/0', 'nat_gateway_id': __aws_network_table_gateway}] if __aws_network_table_gateway else [] }}
    tags: "{{ __lambdafs_tags | combine({'Name': __aws_network_table_name}) }}"
    purge_tags: false
  vars:
    __aws_network_table_name: "{{ lambdafs_cluster_name }}-private"
    __aws_network_table_subnets: "{{ __aws_network_private_subnet_ids }}"
    __aws_network_table_gateway: "{{ __aws_network_nat_gateway_id if lambdafs_nat_gateway | bool else '' }}"
  when: not __aws_network_routed
