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
    rolespec_validate: false
    apply:
      tags: [provision, network, configure]
  tags: [configure]

- name: Create the VPC and its internet gateway
  ansible.builtin.import_tasks: vpc.yml
  tags: [configure]

- name: Create the subnets
  ansible.builtin.import_tasks: subnets.yml
  tags: [configure]

- name: Create the NAT gateway
  ansible.builtin.import_tasks: nat_gateway.yml
  when: lambdafs_nat_gateway | bool and not _aws_network_defers_nat | default(false)
  tags: [configure]

- name: Route the public subnets
  ansible.builtin.import_tasks: public_routes.yml
  tags: [configure]

- name: Create or update the security group
  ansible.builtin.import_tasks: security_group.yml
  tags: [configure]
