---
# Runs on every host that a benchmark uses. It follows the record, because the experiment's file may have changed
- name: Stop the benchmark, and remove its files
  ansible.builtin.import_role:
    name: lambdafs.cluster.benchmark
    tasks_from: discard.yml

- name: Delete the experiment's software and directory
  when: inventory_hostname in __experiment_drivers and inventory_hostname == groups['driver_' ~ driver_vm_system] | first
  block:
    - name: Delete the variants' software
      ansible.builtin.include_tasks: unstage.yml
      when: driver_vm_system == 'lambdafs'

    - name: Locate Hadoop and Java
      ansible.builtin.include_role:
        name: lambdafs.cluster.driver_vm
        tasks_from: inspect.yml

    # Not a rescue: with max_fail_percentage, a rescued failure ends the playbook too
    - name: Delete the recorded directory
      ansible.builtin.import_tasks: workspace.yml
      vars:
        __experiment_defers_error: true
        __experiment_workspace_state: absent
        __experiment_workspace:
          # 0.10.0 and earlier record none
          path: >-
            {{ [hostvars['localhost']._state_unfinished.experiment.directory | default('/benchmark'),
                'experiment.' ~ driver_vm_system] | path_join }}
          levels: 0
          width: 0

    - name: Save the error until the added VMs are removed
      ansible.builtin.set_fact:
        __experiment_problem: "{{ __experiment_namespace.msg }}"
      when: __experiment_namespace.inodes is not defined
