---
- name: End the role if the private routes are up to date
  ansible.builtin.meta: end_role
  when: __aws_network_private_steps.values() is not any

- name: Wait until the NAT gateway is available
  amazon.aws.ec2_vpc_nat_gateway_info:
    region: "{{ lambdafs_region }}"
    # Unlike a request by ID, this does not fail for a gateway that is not listed yet
    filters:
      nat-gateway-id: "{{ __aws_network_plan.nat_gateway.id }}"
  register: __aws_network_nat_state
  until: __aws_network_nat_state is failed or __aws_network_nat_state.result | rejectattr('state', 'eq', 'pending') is any
  retries: "{{ (lambdafs_nat_gateway_timeout | int) // 5 }}"
  delay: 5
  when: __aws_network_private_steps.wait

- name: Check that the NAT gateway is available
  ansible.builtin.assert:
    that: __aws_network_nat_state.result[0].state == 'available'
    fail_msg: >-
      Found NAT gateway {{ __aws_network_plan.nat_gateway.id }} in state {{ __aws_network_nat_state.result[0].state }}
      ({{ __aws_network_nat_state.result[0].failure_message | default('no reason given') }}), expected available:
      run site.yml again, which creates another one.
    quiet: true
  when: __aws_network_private_steps.wait

- name: Route the private subnets to the NAT gateway
  lambdafs.cluster._aws_retry:
    module: amazon.aws.ec2_vpc_route_table
    region: "{{ lambdafs_region }}"
    vpc_id: "{{ __aws_network_plan.vpc.id }}"
    lookup: "{{ 'id' if __aws_network_plan.private.table_id else 'tag' }}"
    route_table_id: "{{ __aws_network_plan.private.table_id or omit }}"
    subnets: "{{ __aws_network_plan.private.subnet_ids }}"
    purge_subnets: false
    routes: "{{ __aws_network_plan.private.routes }}"
    purge_routes: "{{ __aws_network_plan.private.purge_routes }}"
    tags: "{{ __aws_network_plan.private.tags }}"
    purge_tags: false
  when: __aws_network_private_steps.routes
