---
# One attempt to measure the remaining runs of _experiment_system. It does nothing unless the system is in __systems_left
- name: Begin the series of the system
  <<: &on_control_node
    hosts: localhost
    connection: local
    become: false
    become_user: root
    strategy: ansible.builtin.linear
    gather_facts: false
  tags: [benchmark]
  pre_tasks: &skip
    - name: End the play if the system has no remaining runs
      ansible.builtin.meta: end_play
      when: _experiment_system not in hostvars['localhost'].__systems_left
  roles:
    - role: lambdafs.cluster.values
  tasks:
    - name: Scale the Auto Scaling groups up
      ansible.builtin.include_role:
        name: lambdafs.cluster.experiment
        tasks_from: grow.yml

# The part of drivers.yml that a series needs. Its roles are included, because Ansible would load an import for each attempt
- name: Set up the driver and the clients of the system
  hosts: "driver_{{ __series_platform }}:client_{{ __series_platform }}:!left_out"
  <<: &on_vms
    become: true
    become_user: root
    strategy: ansible.builtin.linear
    gather_facts: false
    any_errors_fatal: true
    max_fail_percentage: 0
    pre_tasks: *skip
    roles:
      - role: lambdafs.cluster.members
  tags: [benchmark]
  vars:
    __series_platform: "{{ _experiment_system | default('lambdafs') | replace('_cache', '') }}"
  tasks:
    - &reach
      name: Wait until the VM answers over SSH
      ansible.builtin.wait_for_connection:
        timeout: "{{ lambdafs_ssh_timeout }}"
      when: group_names is not contains('driver_' ~ driver_vm_system) and __lambdafs_may_be_booting
    - name: Skip clients that are up to date
      ansible.builtin.include_role:
        name: lambdafs.cluster.driver_vm
        tasks_from: skip_unchanged.yml
      when: &on_client group_names is contains('client_' ~ driver_vm_system)
    - name: Install and configure Hadoop on the clients
      ansible.builtin.include_role:
        name: lambdafs.cluster.driver_vm
      when: *on_client
    - name: Configure Hadoop on the driver
      ansible.builtin.include_role:
        name: lambdafs.cluster.driver_vm
        tasks_from: run.yml
      when: group_names is contains('driver_' ~ driver_vm_system)

- name: Set up the HopsFS NameNodes of the system
  hosts: namenode_hopsfs:!left_out
  <<: *on_vms
  tags: [benchmark]
  tasks:
    - name: End the play if the system is λFS
      ansible.builtin.meta: end_play
      when: _experiment_system == 'lambdafs'
    - *reach
    - name: Install, configure and start the NameNodes
      ansible.builtin.include_role:
        name: lambdafs.cluster.hopsfs_namenode

# A playbook ends when a play has lost all of its hosts, so this one includes the control node
- name: Run the benchmarks from the system's driver
  hosts: "localhost:driver_{{ _experiment_system | default('lambdafs') | replace('_cache', '') }}[0]"
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  any_errors_fatal: false
  gather_facts: false
  tags: [benchmark]
  vars:
    ansible_ssh_retries: "{{ __lambdafs_ssh_retries }}"
    benchmark_environment: "{{ _driver_vm_plan.environment }}"
  pre_tasks: *skip
  roles:
    - role: lambdafs.cluster.members
  tasks:
    - name: Locate Hadoop and Java
      ansible.builtin.include_role:
        name: lambdafs.cluster.driver_vm
        tasks_from: inspect.yml
        public: true
        apply:
          become: true
      when: &on_driver inventory_hostname != 'localhost'
    - name: Run the benchmarks of the system
      ansible.builtin.include_role:
        name: lambdafs.cluster.experiment
        tasks_from: measure.yml
      when: *on_driver
    - name: Record that the driver has ended the series
      ansible.builtin.set_fact:
        __series_ended: true
      delegate_to: localhost
      connection: local
      delegate_facts: true
      when: *on_driver
    # Ansible remembers an unreachable host for the rest of the playbook unless the same play clears it
    - name: Clear the driver's unreachable state
      ansible.builtin.meta: clear_host_errors
    - name: End the play before that driver resumes its tasks
      ansible.builtin.meta: end_play

- name: Continue or end the series
  <<: *on_control_node
  tags: [benchmark]
  pre_tasks: *skip
  tasks:
    - name: Decide whether the series continues
      ansible.builtin.include_role:
        name: lambdafs.cluster.experiment
        tasks_from: end_attempt.yml
      vars:
        _experiment_lost_driver: "{{ not __series_ended | default(false) }}"
    - name: Record whether the series continues
      ansible.builtin.set_fact:
        __systems_left: "{{ __systems_left | difference([] if _experiment_continues else [_experiment_system]) }}"
        __series_ended: false
