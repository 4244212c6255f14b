---
- name: Check the network settings against the existing resources
  ansible.builtin.import_tasks: preflight.yml
  tags: [preflight]

- name: Detect the operator's IP address if no CIDRs are set
  ansible.builtin.include_tasks:
    file: operator.yml
    apply:
      tags: [configure]
  when: __lambdafs_operator_cidrs | length == 0
  tags: [configure]

- name: End the role if the network is up to date
  ansible.builtin.meta: end_role
  when: _aws_network_steps.values() is not any
  tags: [configure]

- name: Bind the state directory before the first resource is created
  ansible.builtin.include_role:
    name: lambdafs.cluster.state
    tasks_from: claim.yml
    apply:
      tags: [provision, network, configure]
  tags: [configure]

- name: Create the VPC and its internet gateway
  tags: [configure]
  block:
    - name: Create or update the VPC
      lambdafs.cluster._aws_retry:
        module: amazon.aws.ec2_vpc_net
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
      lambdafs.cluster._aws_retry:
        module: amazon.aws.ec2_vpc_igw
        region: "{{ lambdafs_region }}"
        vpc_id: "{{ __aws_network_plan.vpc.id }}"
        internet_gateway_id: "{{ __aws_network_resources.internet_gateways | map(attribute='id') | first | default(omit) }}"
        tags: "{{ __lambdafs_tags | combine({'Name': lambdafs_cluster_name ~ '-igw'}) }}"
        purge_tags: false
      register: __aws_network_internet_gateway
      when: _aws_network_steps.internet_gateway

- name: Create or update the subnets
  lambdafs.cluster._aws_retry:
    module: amazon.aws.ec2_vpc_subnet
    region: "{{ lambdafs_region }}"
    vpc_id: "{{ __aws_network_plan.vpc.id }}"
    cidr: "{{ item.cidr }}"
    az: "{{ item.zone }}"
    map_public: "{{ item.public }}"
    tags: "{{ item.tags }}"
    purge_tags: false
  loop: "{{ _aws_network_steps.subnets }}"
  loop_control:
    label: "{{ item.cidr }}"
  register: __aws_network_subnets
  tags: [configure]

- name: Create the NAT gateway
  ansible.builtin.import_tasks: nat_gateway.yml
  when: __lambdafs_nat_gateway and not _aws_network_defers_nat | default(false)
  tags: [configure]

- name: Route the public subnets to the internet gateway
  lambdafs.cluster._aws_retry:
    module: amazon.aws.ec2_vpc_route_table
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
  tags: [configure]

- name: Create or update the security group
  tags: [configure]
  block:
    - name: Report the security group rules to be removed
      ansible.builtin.debug:
        msg: "{{ __aws_network_group_plan.removed }}"
      when: _aws_network_steps.security_group and __aws_network_group_plan.removed | length > 0

    - name: Create or update the security group
      lambdafs.cluster._aws_retry:
        module: amazon.aws.ec2_security_group
        region: "{{ lambdafs_region }}"
        name: "{{ __aws_network_group_plan.name }}"
        description: "Members of cluster {{ lambdafs_cluster_name }}, and SSH from its operator"
        vpc_id: "{{ __aws_network_plan.vpc.id }}"
        rules: "{{ __aws_network_group_plan.rules }}"
        rules_egress:
          - proto: all
            cidr_ip: 0.0.0.0/0
        tags: >-
          {{ __aws_network_group_plan.tags
             | combine([_state_release.pending_tags, __lambdafs_run_databases | lambdafs.cluster._database_tags]
                       if _state_release.pending_tags is defined else []) }}
        purge_tags: false
      register: __aws_network_group
      when: _aws_network_steps.security_group

# Later roles use this listing. One of their own might lack a new resource again
- name: Wait until EC2 lists the new subnets and security group
  lambdafs.cluster.aws_deployment_info:
    cluster_name: "{{ lambdafs_cluster_name }}"
    project: "{{ lambdafs_project }}"
    region: "{{ lambdafs_region }}"
    kinds: [subnets, security_groups]
    expected_ids: >-
      {{ __aws_network_plan.public.subnet_ids + __aws_network_plan.private.subnet_ids
         + [__aws_network_group.group_id | default(__aws_network_own_group.id)] }}
  register: _aws_network_listed
  when:
    - not ansible_check_mode
    - _aws_network_steps.subnets | length > 0 or _aws_network_steps.security_group
  tags: [configure]
