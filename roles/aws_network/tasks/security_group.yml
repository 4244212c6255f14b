---
- name: Make the security group
  amazon.aws.ec2_security_group:
    region: "{{ lambdafs_region }}"
    name: "{{ lambdafs_security_group_name }}"
    description: "Members of cluster {{ lambdafs_cluster_name }}, and SSH from its operator"
    vpc_id: "{{ __aws_network_vpc_id }}"
    rules: "{{ __aws_network_rules }}"
    rules_egress:
      - proto: all
        cidr_ip: 0.0.0.0/0
    tags: "{{ __lambdafs_tags | combine({'Name': lambdafs_security_group_name}) }}"
    purge_tags: false
  when: not __aws_network_is_guarded
