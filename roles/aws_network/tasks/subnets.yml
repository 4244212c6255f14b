---
- name: Create or update the subnets
  amazon.aws.ec2_vpc_subnet:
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
