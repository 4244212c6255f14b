---
# Optional, before run.yml. The inventory lacks the EKS nodes
- name: List the instances, whose Availability Zones the manifest records
  amazon.aws.ec2_instance_info:
    region: "{{ lambdafs_region }}"
    filters:
      tag:Project: "{{ lambdafs_project }}"
      tag:Cluster: "{{ lambdafs_cluster_name }}"
      instance-state-name: running
  connection: local
  delegate_to: localhost
  register: __benchmark_running_instances
  when: __lambdafs_on_aws
