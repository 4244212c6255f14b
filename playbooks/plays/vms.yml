---
# Checks that the inventory has every VM of the deployment, and collects their host keys. Hosts that plays skip
# are added to the groups left_out and without_sql_node
- name: Load the inventory and host keys
  hosts: localhost:all
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  any_errors_fatal: true
  tags: [always] # the groups must be filled whichever tags are skipped
  roles:
    - role: lambdafs.cluster.values
  tasks:
    - name: End the play if the VMs are known or not needed
      ansible.builtin.meta: end_play
      when: >-
        _members_vms is defined
        or ansible_run_tags | difference(['provision', 'network', 'compute', 'scaling', 'eks', 'state']) | length == 0
    - name: Compare the inventory with the deployment
      ansible.builtin.include_role:
        name: lambdafs.cluster.members
        tasks_from: "{{ 'load' if __lambdafs_on_aws else 'load_own' }}.yml"
      run_once: true
