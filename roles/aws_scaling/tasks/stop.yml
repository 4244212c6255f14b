---
- name: List the Auto Scaling groups
  lambdafs.cluster.aws_deployment_info:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_cluster_name }}"
    project: "{{ lambdafs_project }}"
    kinds: [auto_scaling_groups]
  register: __aws_scaling_running

- name: Scale the Auto Scaling groups to zero
  vars:
    _aws_scaling_plan: "{{ __aws_scaling_running.resources.auto_scaling_groups | lambdafs.cluster._scaling_stop }}"
  block:
    - name: Scale in the Auto Scaling groups
      ansible.builtin.import_tasks: groups.yml

    - name: Remove the SSH host keys of terminated VMs
      ansible.builtin.import_tasks: host_keys.yml
