---
# Follows provision.yml, which gives the keys to the VMs that it launches
- name: Update the operators' SSH keys
  hosts: aws_ec2
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  any_errors_fatal: true
  max_fail_percentage: 0
  tags: [provision, compute]
  tasks:
    - name: End the play if no keys are listed
      ansible.builtin.meta: end_play
      when: lambdafs_operator_keys | lambdafs.cluster._operator_keys | length == 0
    - name: Skip VMs that this run has launched
      ansible.builtin.meta: end_host
      when: instance_id in hostvars['localhost']._members_new_ids | default([])
    - name: Wait until the VM answers over SSH
      ansible.builtin.wait_for_connection:
        timeout: "{{ lambdafs_ssh_timeout }}"
      when: not ansible_check_mode and __lambdafs_may_be_booting
    - name: Authorize and revoke keys
      ansible.builtin.import_role:
        name: lambdafs.cluster.ssh_access
        tasks_from: operator_keys.yml
