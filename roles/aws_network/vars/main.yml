---
__aws_network_resources: "{{ __lambdafs_listed | combine(_aws_network_found.resources) }}"
__aws_network_vpc_id: >-
  {{ __lambdafs_user_subnets[0].vpc_id if __lambdafs_subnet_ids else lambdafs_vpc_id | lambdafs.cluster._or_empty }}
__aws_network_vpcs: "{{ __aws_network_named.vpcs | default(__aws_network_known.vpcs) }}"
__aws_network_lacks_subnets: >-
  {{ (__lambdafs_public_subnet_cidrs + __lambdafs_private_subnet_cidrs)
     is not subset(__aws_network_resources.subnets | map(attribute='cidr_block')) }}
__aws_network_own_group: >-
  {{ __aws_network_resources.security_groups
     | lambdafs.cluster._select_security_group(lambdafs_security_group_name, lambdafs_cluster_name) }}
__aws_network_lacks_group: "{{ __aws_network_own_group | length == 0 }}"
__aws_network_plan: >-
  {{ __aws_network_resources | lambdafs.cluster._network_plan(__aws_network_vpcs, __aws_network_wanted, __aws_network_created) }}
__aws_network_wanted:
  cluster_name: "{{ lambdafs_cluster_name }}"
  region: "{{ lambdafs_region }}"
  tags: "{{ __lambdafs_tags }}"
  vpc_id: "{{ lambdafs_vpc_id | lambdafs.cluster._or_empty }}"
  vpc_name: "{{ lambdafs_vpc_name }}"
  vpc_cidr: "{{ lambdafs_vpc_cidr }}"
  public_cidrs: "{{ __lambdafs_public_subnet_cidrs }}"
  private_cidrs: "{{ __lambdafs_private_subnet_cidrs }}"
  nat_gateway: "{{ __lambdafs_nat_gateway }}"
  zones: "{{ __lambdafs_availability_zones }}"
  vpc_subnets: "{{ __aws_network_vpc_subnets.subnets | default([]) }}"
  vpc_gateways: "{{ __aws_network_vpc_gateways.internet_gateways | default([]) | map(attribute='internet_gateway_id') }}"
  user_subnets: "{{ __lambdafs_user_subnets }}"
__aws_network_created:
  vpc: "{{ __aws_network_vpc | default({}) }}"
  internet_gateway: "{{ __aws_network_internet_gateway | default({}) }}"
  subnets: "{{ __aws_network_subnets | default({}) }}"
  nat_gateway: "{{ __aws_network_nat | default({}) }}"
# In check mode, the ID of a resource that does not exist yet. The plan uses the same value
__aws_network_placeholder_id: unmade

__aws_network_subnet_plan: >-
  {{ {'public': __lambdafs_public_subnet_cidrs, 'private': __lambdafs_private_subnet_cidrs}
     | lambdafs.cluster._subnet_plan(__aws_network_resources.subnets, preflight_zones, lambdafs_cluster_name, __lambdafs_tags) }}

__aws_network_group_plan: >-
  {{ __aws_network_resources.security_groups | lambdafs.cluster._security_group_plan(__aws_network_wanted_group) }}
__aws_network_wanted_group:
  name: "{{ lambdafs_security_group_name }}"
  vpc_id: "{{ __aws_network_plan.vpc.id }}"
  cluster_name: "{{ lambdafs_cluster_name }}"
  tags: "{{ __lambdafs_tags }}"
  others: "{{ __aws_network_vpc_groups.security_groups | default([]) }}"
  instances: "{{ __aws_network_resources.instances | default([]) if __aws_network_lacks_group else [] }}"
  cidrs: "{{ __lambdafs_operator_cidrs }}"
  address: "{{ _aws_network_operator.content | default('') | trim }}"
  subnet_ids: "{{ __lambdafs_subnet_ids }}"
  api: "{{ __aws_network_api if lambdafs_eks | bool and lambdafs_eks_endpoint_private | bool else {} }}"
  # The aws_eks role adds the rule for this group when it creates the cluster
  node_group: >-
    {{ __aws_network_resources.eks_clusters | default([])
       | map(attribute='resources_vpc_config.cluster_security_group_id', default='') | first | default('') }}
__aws_network_api:
  connection: "{{ lambdafs_connection }}"
  is_public: "{{ lambdafs_eks_endpoint_public | bool }}"
  vpc_cidrs: "{{ __aws_network_plan.vpc.external_cidrs }}"

# The steps of main.yml, each true or not empty if it is pending. One expression, so that each plan is computed once
_aws_network_steps: >-
  {% set plan = __aws_network_plan -%}
  {{ {'vpc': not plan.vpc.is_current,
      'internet_gateway': not plan.internet_gateway.is_current,
      'subnets': __aws_network_subnet_plan,
      'elastic_ip': __lambdafs_nat_gateway and __aws_network_resources.elastic_ips | length == 0,
      'nat_gateway': __lambdafs_nat_gateway and not plan.nat_gateway.is_current,
      'public_routes': not plan.public.is_current,
      'security_group': not __aws_network_group_plan.is_current} }}
# The same for private_routes.yml
__aws_network_private_steps:
  wait: >-
    {{ __aws_network_resources.nat_gateways | selectattr('state', 'eq', 'available') | length == 0
       and __aws_network_plan.nat_gateway.id != __aws_network_placeholder_id }}
  routes: "{{ not __aws_network_plan.private.is_current }}"
