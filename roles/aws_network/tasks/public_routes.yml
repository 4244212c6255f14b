---
- name: Route the public subnets to the internet gateway
  amazon.aws.ec2_vpc_route_table:
    region: "{{ lambdafs_region }}"
    vpc_id: "{{ __aws_network_plan.vpc.id }}"
    lookup: "{{ 'id' if __aws_network_plan.public.table_id else 'tag' }}"
    route_table_id: "{{ __aws_network_plan.public.table_id or omit }}"
    subnets: "{{ __aws_network_plan.public.subnet_ids }}"
    purge_subnets: false
    routes: "{{ __aws_network_plan.public.routes }}"
    purge_routes: "{{ __aws_network_plan.public.purge_routes }}"
    tags: "{{ __aws_network_plan.public.tags }}"
    purge_tags: false
  when: _aws_network_steps.public_routes
