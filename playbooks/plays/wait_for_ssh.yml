---
- name: Wait for SSH on new VMs
  hosts: aws_ec2
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  any_errors_fatal: true
  max_fail_percentage: 0
  tags: [configure, zookeeper, ndb, namenodes, driver]
  roles:
    - role: lambdafs.cluster.values
  tasks:
    - name: Skip VMs that booted long ago or belong to other tiers
      ansible.builtin.meta: end_host
      when: >-
        not __lambdafs_may_be_booting
        or ansible_run_tags is subset(['ndb', 'zookeeper'])
           and group_names | select('match', ansible_run_tags | join('|')) | length == 0
      tags: [always]
    - name: Wait until the VM answers over SSH
      ansible.builtin.wait_for_connection:
        timeout: "{{ lambdafs_ssh_timeout }}"
      register: __lambdafs_reached
      when: not ansible_check_mode
