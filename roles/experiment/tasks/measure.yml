---
# Runs on the driver of _experiment_system
- name: Measure one system
  block:
    - name: Stop the benchmark units of an interrupted experiment
      lambdafs.cluster.transient_unit:
        name: "{{ item.0 }}"
        state: stopped
      loop: >-
        {{ ['lambdafs-benchmark-leader', 'lambdafs-benchmark-follower']
           | product([inventory_hostname] + groups['client_' ~ __experiment_platform] | default([])) }}
      delegate_to: "{{ item.1 }}"
      become: true
      when: hostvars['localhost']._experiment_interrupted

    - name: Check HopsFS's cache setting
      ansible.builtin.include_tasks: check_cache.yml
      when: __experiment_platform == 'hopsfs'

    - name: Create the directories and files that the benchmarks use
      ansible.builtin.include_tasks: prepare.yml
      loop: "{{ __experiment_part.prepare }}"
      loop_control:
        loop_var: __experiment_run
        label: "{{ __experiment_run.benchmark }}"

    - name: Measure each point, largest first
      ansible.builtin.include_tasks: size.yml
      loop: "{{ __experiment_part.sizes }}"
      loop_control:
        loop_var: __experiment_size
        label: "{{ __experiment_size.clients }}"
  rescue:
    - name: Save the error until the deployment is restored
      ansible.builtin.set_fact:
        __experiment_problem: >-
          {{ __experiment_problem ~ '; ' if __experiment_problem is defined else '' }}{{ _experiment_system }}:
          {{ ansible_failed_result.msg | default(ansible_failed_task.name ~ ' failed') }}
