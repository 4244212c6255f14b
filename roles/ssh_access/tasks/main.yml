---
# Runs once in a play on localhost:all, and delegates to the control node
- name: Prepare SSH access to EC2 instances
  when: __lambdafs_on_aws # otherwise the user provides the keys and known_hosts
  block:
    - name: Allow SSH from the control node's IP address
      lambdafs.cluster._ec2_ssh_access:
        region: "{{ lambdafs_region }}"
        cluster_name: "{{ lambdafs_cluster_name }}"
        project: "{{ lambdafs_project }}"
        group_name: "{{ lambdafs_security_group_name }}"
        cidrs: "{{ __lambdafs_operator_cidrs }}"
        address_url: "{{ lambdafs_operator_address_url }}"
      failed_when: false # it fails only without AWS credentials, which the other queries report
      connection: local
      delegate_to: localhost
      when:
        - lambdafs_connection == 'public' and groups['all'] | length > 0
        - "'_aws_network_operator' not in hostvars['localhost']" # the aws_network role has already allowed it

    - name: Update the SSH configuration
      ansible.builtin.import_tasks: config.yml

    - name: Collect the SSH host keys of the VMs
      lambdafs.cluster._ec2_host_keys:
        region: "{{ lambdafs_region }}"
        cluster_name: "{{ lambdafs_cluster_name }}"
        project: "{{ lambdafs_project }}"
        path: "{{ __lambdafs_state_dir }}/known_hosts"
        instances: "{{ _ssh_access_instances | default(omit) }}"
        timeout: "{{ lambdafs_host_keys_timeout if _ssh_access_needs_all_keys | default(true) else 0 }}"
      register: _ssh_access_host_keys
      # A rescue would not work: when a run_once task fails, Ansible drops all other hosts
      failed_when: _ssh_access_host_keys is failed and _ssh_access_needs_all_keys | default(true)
      connection: local
      delegate_to: localhost
      when: lambdafs_host_keys == 'console'
