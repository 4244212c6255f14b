---
# Runs on a driver or on the control node after a failure. Afterwards, __experiment_vms compares EC2 with __experiment_vm_ids
- name: Query the deployment as it is now
  when: __lambdafs_on_aws
  connection: local
  delegate_to: localhost
  become: false
  block:
    # A laptop that wakes up has no network at first, and a group takes minutes to notice a terminated VM
    - name: Wait until AWS responds and the Auto Scaling groups have noticed their lost VMs
      lambdafs.cluster.aws_deployment_info:
        region: "{{ lambdafs_region }}"
        cluster_name: "{{ lambdafs_cluster_name }}"
        project: "{{ lambdafs_project }}"
        kinds: [instances, auto_scaling_groups]
      register: __experiment_current
      until: >-
        __experiment_current is succeeded
        and (__experiment_current.resources | lambdafs.cluster._compare_vms([])).is_settled
      retries: "{{ lambdafs_instance_timeout | int // 10 }}"
      delay: 10

    - name: Allow SSH from the control node's current address
      ansible.builtin.include_role:
        name: lambdafs.cluster.ssh_access
      vars:
        _ssh_access_needs_all_keys: false
