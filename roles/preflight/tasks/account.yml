---
- name: Check that the inventory belongs to this deployment
  ansible.builtin.assert:
    that: __preflight_other_deployment | length == 0
    fail_msg: "{{ __preflight_other_deployment }}"
    quiet: true

- name: Compute the memory that NDB data nodes need
  ansible.builtin.import_role:
    name: lambdafs.cluster.ndb_mgmd
    tasks_from: memory.yml
  when: lambdafs_ndb_datanode_count | int > 0

- name: Check the AWS account
  lambdafs.cluster._aws_preflight_info:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_cluster_name }}"
    project: "{{ lambdafs_project }}"
    offers_file: "{{ __lambdafs_offers_file }}"
    tiers: "{{ _preflight_tiers }}"
    availability_zones: "{{ __lambdafs_availability_zones }}"
    subnet_ids: "{{ __lambdafs_subnet_ids }}"
    vpc_id: "{{ lambdafs_vpc_id | lambdafs.cluster._or_empty }}"
    vpc_name: "{{ lambdafs_vpc_name }}"
    single_zone: "{{ lambdafs_single_zone }}"
    ubuntu_release: "{{ preflight_ubuntu_release | lambdafs.cluster._or_empty }}"
    key_name: "{{ lambdafs_key_name }}"
    public_key: "{{ __lambdafs_ssh_public_key }}"
    operator_keys: "{{ lambdafs_operator_keys | lambdafs.cluster._operator_keys }}"
    elastic_ips: "{{ __lambdafs_nat_gateway | ternary(1, 0) }}"
    eks_cluster: "{{ lambdafs_eks | bool | ternary(lambdafs_eks_cluster_name, '') }}"
    eks_version: "{{ lambdafs_eks_version }}"
    eks_authentication_mode: "{{ lambdafs_eks_authentication_mode }}"
    eks_public_cidrs: "{{ __lambdafs_eks_endpoint_cidrs if lambdafs_eks_endpoint_public | bool else [] }}"
    settings: "{{ __preflight_protected }}"
    omitted_settings: "{{ __preflight_protected | reject('in', hostvars[inventory_hostname]) }}" # hostvars has no defaults
    policy: "{{ __preflight_policy }}"
    fail: false
  register: _preflight_account

- name: Report the problems of an account whose AMIs are unknown
  ansible.builtin.fail: &problems
    msg: "{{ _preflight_account.problems | join('\n') }}"
  when: __preflight_is_rejected and _preflight_account.images | length == 0

- name: Store the selected AMIs and Availability Zones as facts
  ansible.builtin.set_fact:
    preflight_images: "{{ _preflight_account.images }}"
    preflight_zones: "{{ _preflight_account.zones }}"

- name: Store the values that most AWS tasks read as facts
  ansible.builtin.set_fact:
    __lambdafs_public_subnet_cidrs: "{{ __lambdafs_derived.public_subnet_cidrs }}"
    __lambdafs_private_subnet_cidrs: "{{ __lambdafs_derived.private_subnet_cidrs }}"
    __lambdafs_vm_tiers: "{{ __lambdafs_derived.vm_tiers }}"

- name: Check the AMIs and volumes of new ZooKeeper and NDB servers
  ansible.builtin.include_tasks: new_servers.yml
  when: __preflight_adds_servers and not __preflight_is_rejected

# The answer only selects the advice for missing software, and an account may be denied access to this region
- name: Check whether upstream's AMIs are visible
  amazon.aws.ec2_ami_info:
    region: us-east-1
    image_ids: "{{ _preflight_software_images }}"
    aws_config:
      connect_timeout: 5
      retries: {max_attempts: 1}
  register: __preflight_published
  failed_when: false
  when:
    - __preflight_adds_servers
    - preflight_check_software | bool and lambdafs_ndb_mgmd_count | int > 0 and not lambdafs_software
    - preflight_images.driver_lambdafs.id not in _preflight_software_images

# Before the account's problems, because no plan or quota of AWS replaces the software
- name: Check that new instances will have the λFS and HopsFS software
  ansible.builtin.include_role:
    name: lambdafs.cluster.driver_vm
    tasks_from: image.yml
  when:
    - preflight_check_software | bool and lambdafs_ndb_mgmd_count | int > 0
    - ansible_run_tags | intersect(['all'] + __preflight_provisioning_tags) | length > 0

- name: Report the problems of the account
  ansible.builtin.fail: *problems
  when: __preflight_is_rejected

- name: Look up AWS prices
  ansible.builtin.import_role:
    name: lambdafs.cluster.aws_prices
    rolespec_validate: false
  vars:
    aws_prices_instance_types: "{{ __preflight_paid | selectattr('count', 'defined') | map(attribute='instance_type') }}"
    _aws_prices_spot_types: >-
      {{ __preflight_paid | selectattr('spot', 'defined') | selectattr('spot') | map(attribute='instance_type') }}

- name: Print the estimated cost of the deployment
  ansible.builtin.debug:
    msg: >-
      {{ __preflight_paid | lambdafs.cluster._aws_planned_costs(lambdafs_region, aws_prices_found)
         | lambdafs.cluster._cost_lines
         + [lambdafs_stop_after | lambdafs.cluster._or_empty | lambdafs.cluster._deadline_estimate_line]
         + [_preflight_account.vcpu_quota] | select | difference(_preflight_account.problems) }}

- name: Report that the vCPU quota is too low
  ansible.builtin.fail:
    msg: "{{ _preflight_account.vcpu_quota }}"
  when: _preflight_account.problems | length > 0
