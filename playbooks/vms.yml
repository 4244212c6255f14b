---
# Before a playbook works on VMs: all that AWS has of the deployment are in the inventory, their host keys are known, and
# those that plays leave out are in the groups left_out and without_sql_node
- name: Find the VMs
  hosts: localhost:all
  gather_facts: false
  any_errors_fatal: true
  tags: [always] # with any other tag, a run that skips that would not know them
  roles:
    - role: lambdafs.cluster.values
  tasks:
    - name: Leave it at that where that was done, or no VM is needed
      ansible.builtin.meta: end_play
      when: >-
        __preflight_vms is defined
        or ansible_run_tags | difference(['provision', 'network', 'compute', 'scaling', 'eks', 'state']) | length == 0
    - name: Compare the inventory with AWS
      ansible.builtin.include_role:
        name: lambdafs.cluster.preflight
        tasks_from: vms.yml
        apply:
          tags: [always]
      run_once: true
