---
# A series of benchmarks and its figure: -e experiment_file=... With --tags abandon, it removes what an interrupted one has left.
# Plays tagged "never" also test the scope, because a tag that an importing playbook adds would select them
- name: Check tags and limit
  ansible.builtin.import_playbook: plays/scope.yml
  vars:
    __scope:
      playbook: experiment
      extras: [abandon]
      alone: [abandon]
      internal: [benchmark, configure, driver, health, install, namenodes, preflight, service]
      hosts: [localhost, all]

- name: Prepare the cost report of a failed run
  ansible.builtin.import_playbook: plays/cost_report.yml

- name: Check the experiment's file
  <<: &on_control_node
    hosts: localhost
    connection: local
    become: false
    become_user: root
    strategy: ansible.builtin.linear
    gather_facts: false
  tags: [benchmark]
  tasks:
    - name: Check that the file defines a valid experiment
      ansible.builtin.import_role:
        name: lambdafs.cluster.experiment
        tasks_from: check_file.yml

- name: Run the preflight checks
  ansible.builtin.import_playbook: plays/preflight.yml

- name: Load the deployment state
  ansible.builtin.import_playbook: plays/state.yml

- name: Load the inventory and host keys
  ansible.builtin.import_playbook: plays/vms.yml

- name: Check for unfinished operations
  ansible.builtin.import_playbook: plays/unfinished.yml

- name: Remove the VMs of the abandoned experiment
  <<: *on_control_node
  tags: [never, abandon]
  pre_tasks: &abandoning
    - name: End the play unless this run abandons an experiment
      ansible.builtin.meta: end_play
      when: "'abandon' not in __lambdafs_scope.tags"
  tasks:
    - name: Restore the Auto Scaling groups
      ansible.builtin.include_role:
        name: lambdafs.cluster.experiment
        tasks_from: abandon.yml
    - name: Select no system to measure
      ansible.builtin.set_fact:
        __systems_to_run: []

- name: Remove the programs and files of the interrupted experiment
  hosts: zookeeper:ndb_mgmd:ndb_datanode:ndb_sql:driver_lambdafs:driver_hopsfs:client_lambdafs:client_hopsfs:namenode_hopsfs
  become: true
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  any_errors_fatal: true
  max_fail_percentage: 0
  tags: [benchmark, abandon]
  roles:
    - role: lambdafs.cluster.members
  tasks:
    - name: End the play if no experiment is unfinished
      ansible.builtin.meta: end_play
      when: "'experiment' not in hostvars['localhost']._state_unfinished.operations | map(attribute='operation')"
    - name: Stop the benchmark, and delete the experiment's files
      ansible.builtin.include_role:
        name: lambdafs.cluster.experiment
        tasks_from: discard.yml

- name: Check for mixed builds
  ansible.builtin.import_playbook: plays/builds.yml
  vars:
    __builds_hosts: driver_lambdafs:driver_hopsfs # the experiment updates the other hosts
  tags: [benchmark]

- name: Inspect the deployed builds
  hosts: driver_lambdafs[0]:driver_hopsfs[0]
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  any_errors_fatal: true
  max_fail_percentage: 0
  tags: [benchmark]
  vars:
    __lambdafs_measures_cache: true # a build is identified by the properties that it is measured with
  roles:
    - role: lambdafs.cluster.members
  tasks:
    - name: Inspect the build and the namespace
      ansible.builtin.import_role:
        name: lambdafs.cluster.experiment
        tasks_from: inspect.yml

- name: Plan the experiment
  <<: *on_control_node
  tags: [benchmark]
  tasks:
    - name: Plan the remaining runs
      ansible.builtin.import_role:
        name: lambdafs.cluster.experiment
    - name: Select the systems to measure
      ansible.builtin.set_fact:
        __systems_to_run: &systems "{{ [] if ansible_check_mode else _experiment_wanted }}"
        __systems_left: *systems

- name: Check the values of the axis
  hosts: driver_lambdafs[0]
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  any_errors_fatal: true
  max_fail_percentage: 0
  tags: [benchmark]
  tasks:
    - name: Check that the deployment can take each value
      ansible.builtin.import_role:
        name: lambdafs.cluster.experiment
        tasks_from: check_axis.yml

- name: Measure λFS
  ansible.builtin.import_playbook: plays/experiment_system.yml
  vars:
    _experiment_system: lambdafs
    __lambdafs_measures_cache: true

- name: Measure HopsFS
  ansible.builtin.import_playbook: plays/experiment_system.yml
  vars:
    _experiment_system: hopsfs
    driver_vm_hopsfs_cache: false

- name: Measure HopsFS+Cache
  ansible.builtin.import_playbook: plays/experiment_system.yml
  vars:
    _experiment_system: hopsfs_cache
    driver_vm_hopsfs_cache: true

- name: Restore the deployment
  <<: *on_control_node
  tags: [benchmark, abandon]
  tasks:
    - name: Restore the Auto Scaling groups and OpenWhisk
      ansible.builtin.include_role:
        name: lambdafs.cluster.experiment
        tasks_from: restore.yml
      when: __systems_to_run | length > 0 or _experiment_interrupted

- name: Restore the configuration of drivers, clients and NameNodes
  ansible.builtin.import_playbook: plays/drivers.yml
  vars:
    __drivers_formatted: true
    __drivers_skipped: >-
      {{ hostvars['localhost'].__systems_to_run | length == 0 and not hostvars['localhost']._experiment_interrupted }}
  tags: [abandon]

- name: Remove the record of the abandoned experiment
  <<: *on_control_node
  tags: [never, abandon]
  pre_tasks: *abandoning
  tasks:
    - name: Record that the deployment is restored
      ansible.builtin.include_role:
        name: lambdafs.cluster.experiment
        tasks_from: forget.yml
      when: _experiment_interrupted

- name: Draw the figure
  <<: *on_control_node
  tags: [benchmark]
  tasks:
    - name: Draw the results and check that they are complete
      ansible.builtin.import_role:
        name: lambdafs.cluster.experiment
        tasks_from: figures.yml
