---
# Not an entry point: the playbooks that the README lists import this file
# A VM is terminated only after its tier has stopped using it, whichever tags the run has
- name: Determine the members of each tier
  ansible.builtin.import_playbook: _membership.yml

- name: Check that surplus ZooKeeper servers have left the ensemble
  hosts: zookeeper
  become: true
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  any_errors_fatal: true
  max_fail_percentage: 0
  tags: [provision, compute]
  vars:
    zookeeper_hosts: "{{ groups['zookeeper'] }}" # including the surplus servers
  roles:
    - role: lambdafs.cluster.values
  tasks:
    - name: Skip if no ZooKeeper server is being removed
      ansible.builtin.meta: end_host
      when: __lambdafs_zookeeper_leaving | length == 0
    - name: Gather the state of the ZooKeeper server
      ansible.builtin.include_role:
        name: lambdafs.cluster.zookeeper
        tasks_from: inspect.yml
        public: true
    - name: Query the members of the ensemble
      lambdafs.cluster.zookeeper_info:
        servers: "{{ _zookeeper_queries }}"
      delegate_to: "{{ __lambdafs_zookeeper_staying | first }}"
      run_once: true
      register: __retire_ensemble
    - name: Keep a VM that is still a member
      ansible.builtin.set_fact:
        __retire_name: "{{ inventory_hostname }}"
      when:
        - inventory_hostname in __lambdafs_zookeeper_leaving
        - not __retire_ensemble.quorum or _zookeeper_own.id in __retire_ensemble.member_ids
    - &checked
      name: Record that the VM was checked
      lambdafs.cluster.guard:
        name: use of surplus VMs
        state: passed

- name: Check that no SQL node runs on a surplus VM
  hosts: ndb_mgmd:ndb_sql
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
    - name: Skip VMs that are not surplus
      ansible.builtin.meta: end_host
      when: inventory_hostname in __lambdafs_ndb_mgmd_hosts + __lambdafs_ndb_sql_hosts
    - name: Check whether the SQL node is running
      ansible.builtin.command:
        argv: [systemctl, is-active, ndb-sql.service]
      check_mode: false
      changed_when: false
      failed_when: __retire_unit.rc not in [0, 3, 4] # active, inactive, unknown
      register: __retire_unit
    - name: Keep a VM whose SQL node is running
      ansible.builtin.set_fact:
        __retire_name: "{{ inventory_hostname }}"
      when: __retire_unit.rc == 0
    - *checked

- name: Terminate surplus VMs, if any
  hosts: localhost
  connection: local
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  tags: [provision, compute]
  vars:
    __retire_used: "{{ groups['all'] | map('extract', hostvars, '__retire_name') | select('defined') }}"
  tasks:
    - name: Require that every surplus VM of ZooKeeper and NDB was checked
      lambdafs.cluster.guard:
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
