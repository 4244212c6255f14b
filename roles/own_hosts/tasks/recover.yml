---
# Runs on localhost:all, after main.yml, if the state directory is lost and no backup has it
- name: Read the deployment's state on the host
  become: true
  when: __own_hosts_found.owner | default('') | length > 0
  block:
    # The next task would hide the error
    - name: Check that sudo works
      ansible.builtin.ping:

    - name: Read the IDs of the servers and the secrets
      lambdafs.cluster._own_recovery_info:
      register: __own_hosts_read
      no_log: true

- name: Rebuild the state directory
  when: inventory_hostname == 'localhost'
  connection: local
  vars:
    __own_hosts_drivers: "{{ groups['driver_lambdafs'] | default([]) + groups['driver_hopsfs'] | default([]) }}"
    __own_hosts_settings:
      cluster: "{{ lambdafs_cluster_name }}"
      confirmation: "{{ confirm_lost_state | lambdafs.cluster._or_empty }}"
      first_server_id: "{{ hostvars[groups['zookeeper'] | first].zookeeper_first_server_id | default(0) | int }}"
      generates:
        ndb_password: "{{ lambdafs_ndb_password is falsy }}"
        ssh_key: >-
          {{ __own_hosts_drivers | map('extract', hostvars) | selectattr('driver_vm_ssh_key', 'undefined') | length > 0 }}
        api_key: "{{ groups['driver_lambdafs'] | default([]) | length > 0 or lambdafs_eks | bool }}"
    __own_hosts_recovery: >-
      {{ __lambdafs_hosts | lambdafs.cluster._host_variables(hostvars, {'found': '__own_hosts_found', 'read': '__own_hosts_read'})
         | lambdafs.cluster._own_recovery_plan(groups, __lambdafs_state_dir, __own_hosts_settings) }}
  block:
    - name: Check that the hosts belong to one deployment of this name
      ansible.builtin.assert:
        that: __own_hosts_recovery.problems | length == 0
        fail_msg: "{{ __own_hosts_recovery.problems | join('\n') }}"
        quiet: true

    - name: Bind the state directory before it gets secrets
      ansible.builtin.include_role:
        name: lambdafs.cluster.state
        tasks_from: claim.yml
        apply:
          tags: [always]

    - name: Write the missing secrets and the record of the hosts
      lambdafs.cluster._vm_files:
        files: "{{ __own_hosts_recovery.files }}"
      no_log: true

    - name: Report what was recovered
      ansible.builtin.debug:
        msg: "{{ __own_hosts_recovery.report }}"
