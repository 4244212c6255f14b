---
# Not an entry point: the playbooks that the README lists import this file
# The part of experiment.yml for one system, with vars _experiment_system
- name: Scale the clients of the system
  <<: &on_control_node
    hosts: localhost
    connection: local
    become: false
    become_user: root
    strategy: ansible.builtin.linear
    gather_facts: false
  tags: [benchmark]
  roles:
    - role: lambdafs.cluster.values
  tasks:
    - name: Scale the Auto Scaling groups up
      ansible.builtin.include_role:
        name: lambdafs.cluster.experiment
        tasks_from: grow.yml
      when: _experiment_system in __systems_to_run

- name: Install and configure the clients
  ansible.builtin.import_playbook: drivers.yml
  vars:
    __drivers_skipped: "{{ _experiment_system not in hostvars['localhost'].__systems_to_run }}"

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
  roles:
    - role: lambdafs.cluster.members
  tasks:
    - name: End the play if the system has no remaining runs
      ansible.builtin.meta: end_play
      when: _experiment_system not in hostvars['localhost'].__systems_to_run
    - name: Skip the control node
      ansible.builtin.meta: end_host
      when: inventory_hostname == 'localhost'
    - name: Locate Hadoop and Java
      ansible.builtin.import_role:
        name: lambdafs.cluster.driver_vm
        tasks_from: inspect.yml
        public: true
      become: true
    - name: Run the benchmarks of the system
      ansible.builtin.import_role:
        name: lambdafs.cluster.experiment
        tasks_from: measure.yml
    - name: Record that the driver has ended the series
      ansible.builtin.set_fact:
        __last_system: "{{ _experiment_system }}"
      delegate_to: localhost
      connection: local
      delegate_facts: true

- name: End an experiment that has lost a VM
  <<: *on_control_node
  tags: [benchmark]
  tasks:
    - name: Remove the added VMs and fail
      ansible.builtin.include_role:
        name: lambdafs.cluster.experiment
        tasks_from: abort.yml
      when: _experiment_system in __systems_to_run and __last_system | default('') != _experiment_system
