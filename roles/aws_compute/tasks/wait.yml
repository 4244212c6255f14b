---
- name: Wait for the VMs that were created or started
  ansible.builtin.include_tasks:
    file: running.yml
    apply:
      tags: [compute, configure]
  when: not _aws_compute_settled

- name: Collect the SSH host keys of the VMs
  lambdafs.cluster._ec2_host_keys:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_cluster_name }}"
    project: "{{ lambdafs_project }}"
    path: "{{ __lambdafs_state_dir }}/known_hosts"
    instances: "{{ __lambdafs_listed.instances if _aws_compute_settled else omit }}"
    timeout: "{{ lambdafs_host_keys_timeout }}"
  when: lambdafs_host_keys == 'console'
