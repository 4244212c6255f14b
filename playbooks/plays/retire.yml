---
# A VM is terminated only after its tier has stopped using it, whichever tags the run has
- name: Determine the members of each tier
  <<: &on_control_node
    hosts: localhost
    connection: local
    become: false
    become_user: root
    strategy: ansible.builtin.linear
    gather_facts: false
  tags: [provision, compute]
  tasks:
    - &on_aws
      name: End the play if the deployment is on your own machines
      ansible.builtin.meta: end_play
      when: not __lambdafs_on_aws
      tags: [always]
    - name: Compare the inventory's hosts with the counts
      ansible.builtin.import_role:
        name: lambdafs.cluster.members
        tasks_from: select.yml

- name: Check whether their tiers still use the surplus VMs
  hosts: zookeeper:ndb_mgmd:ndb_sql:&left_out
  become: true
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  any_errors_fatal: true
  max_fail_percentage: 0
  tags: [provision, compute]
  roles:
    - role: lambdafs.cluster.values
  tasks:
    - *on_aws
    - name: Check whether the server is still a member of the ensemble
      ansible.builtin.include_role:
        name: lambdafs.cluster.zookeeper
        tasks_from: inspect_surplus.yml
      vars:
        zookeeper_hosts: "{{ groups['zookeeper'] }}" # including the surplus servers
      when: "'zookeeper' in group_names"

    - name: Check whether the SQL node is running
      ansible.builtin.command:
        argv: [systemctl, is-active, ndb-sql.service]
      check_mode: false
      changed_when: false
      failed_when: __retire_unit.rc not in [0, 3, 4] # active, inactive, unknown
      register: __retire_unit
      when: "'zookeeper' not in group_names"

    - name: Keep a VM that is still in use
      ansible.builtin.set_fact:
        __retire_name: "{{ inventory_hostname }}"
      when: _zookeeper_is_member if 'zookeeper' in group_names else __retire_unit.rc == 0

    - name: Record that the VM was checked
      lambdafs.cluster._guard:
        name: use of surplus VMs
        state: passed

- name: Terminate surplus VMs, if any
  <<: *on_control_node
  tags: [provision, compute]
  vars:
    __retire_used: "{{ groups['all'] | map('extract', hostvars, '__retire_name') | select('defined') }}"
  tasks:
    - *on_aws
    - name: Require that every surplus VM of ZooKeeper and NDB was checked
      lambdafs.cluster._guard:
        name: use of surplus VMs
        state: required
        hosts: >-
          {{ __lambdafs_zookeeper_leaving + (__lambdafs_ndb_managers + __lambdafs_ndb_sql_vms)
             | difference(__lambdafs_ndb_mgmd_hosts + __lambdafs_ndb_sql_hosts) + __retire_running }}
        action: terminate surplus instances
      vars:
        # As AWS lists them: --tags provision also runs with an inventory that is empty or outdated
        __retire_running: >-
          {{ _aws_compute_plan.retire | selectattr('tier', 'in', ['zookeeper', 'ndb_mgmd', 'ndb_sql'])
             | selectattr('id', 'in', __lambdafs_listed.instances | selectattr('state', 'eq', 'running') | map(attribute='id'))
             | map(attribute='name') if 'instances' in __lambdafs_listed else [] }}
    - name: End the play if no VM is surplus
      ansible.builtin.meta: end_play
      when: _aws_compute_plan.retire | length == 0

    - name: Report surplus VMs that are still in use
      ansible.builtin.debug:
        msg: >-
          No VM is terminated: {{ __retire_used | join(', ') }} are surplus, but their tier still uses them. Run all of
          site.yml, which removes them from the tier first.
      when: __retire_used | length > 0 and not ansible_check_mode
    - name: Terminate surplus VMs
      ansible.builtin.import_role:
        name: lambdafs.cluster.aws_compute
        tasks_from: retire.yml
      when: __retire_used | length == 0 or ansible_check_mode
