---
- name: Collect the SSH host keys of the VMs
  lambdafs.cluster._ec2_host_keys:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_cluster_name }}"
    project: "{{ lambdafs_project }}"
    path: "{{ __lambdafs_state_dir }}/known_hosts"
    timeout: "{{ lambdafs_host_keys_timeout }}"
  when:
    - lambdafs_host_keys == 'console'
    - _aws_scaling_plan.members > 0 or _aws_scaling_plan.wait | length > 0
