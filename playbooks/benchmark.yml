---
# One benchmark: -e benchmark_name=... -e benchmark_system=lambdafs|hopsfs
- name: Check tags and limit
  ansible.builtin.import_playbook: plays/scope.yml
  vars:
    __scope:
      playbook: benchmark
      whole: benchmark
      internal: [configure, driver, preflight]
      hosts: [localhost, "driver_{{ benchmark_system | default('lambdafs') }}"]

- name: Load the deployment state
  ansible.builtin.import_playbook: plays/state.yml

- name: Load the inventory and host keys
  ansible.builtin.import_playbook: plays/vms.yml

- name: Check for unfinished operations
  ansible.builtin.import_playbook: plays/unfinished.yml

- name: Check for a driver
  hosts: localhost:all
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  any_errors_fatal: true
  tags: [benchmark]
  tasks:
    - name: Check that the system has a driver
      ansible.builtin.assert:
        that: groups[__driver_group] | default([]) | length > 0
        fail_msg: >-
          Found no VM in the group {{ __driver_group }}; expected a driver to run the benchmark on: set
          lambdafs_{{ __driver_group }}_count and run site.yml, or choose another benchmark_system.
        quiet: true
      vars:
        __driver_group: "driver_{{ benchmark_system | default('lambdafs') }}"
      run_once: true

- name: Check the Kubernetes cluster
  ansible.builtin.import_playbook: plays/kubernetes.yml
  when: benchmark_system | default('lambdafs') == 'lambdafs'
  tags: [benchmark]

- name: Check for mixed builds
  ansible.builtin.import_playbook: plays/builds.yml
  vars:
    __builds_hosts: "driver_{{ benchmark_system | default('lambdafs') }}"
  tags: [benchmark]

- name: Prepare the cost report of a failed run
  ansible.builtin.import_playbook: plays/cost_report.yml

- name: Run a benchmark from the driver
  hosts: "driver_{{ benchmark_system | default('lambdafs') }}[0]"
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  any_errors_fatal: false # it would end the play at a client that is unreachable, despite ignore_unreachable
  tags: [benchmark]
  vars:
    benchmark_environment: "{{ _driver_vm_plan.environment }}"
  roles:
    - role: lambdafs.cluster.members
  tasks:
    - name: Locate Hadoop and Java
      ansible.builtin.import_role:
        name: lambdafs.cluster.driver_vm
        tasks_from: inspect.yml
        public: true
      become: true
    - name: Configure the benchmark utility
      ansible.builtin.import_role:
        name: lambdafs.cluster.benchmark
      become: true
    - name: Find the Availability Zones of the tiers
      ansible.builtin.import_role:
        name: lambdafs.cluster.benchmark
        tasks_from: zones.yml
    - name: Run the benchmark and fetch its results
      ansible.builtin.import_role:
        name: lambdafs.cluster.benchmark
        tasks_from: run.yml
