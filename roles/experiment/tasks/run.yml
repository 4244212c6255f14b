---
- name: Run the benchmark with one retry
  when: __experiment_run.variant | default('') not in __experiment_failed_variants
  vars:
    _is_routine: true # the callback `changes` prints only the run's own line
    __experiment_vm_ids: "{{ __experiment_set_up_ids }}"
  block:
    - name: Run the benchmark
      ansible.builtin.include_tasks: benchmark.yml
  rescue:
    - &report
      name: Report the invalid run
      ansible.builtin.import_tasks: progress.yml
      vars:
        __experiment_error: "{{ ansible_failed_result | lambdafs.cluster._failure_text }}"
    - name: Find the VMs that the run has lost
      ansible.builtin.include_tasks: reconnect.yml
    - name: Check that the retry has the same VMs
      ansible.builtin.assert:
        that: __experiment_vms.lost | length == 0
        fail_msg: >-
          EC2 no longer runs {{ __experiment_vms.lost | join(', ') }}, expected every client and HopsFS NameNode of the run
        quiet: true
    - name: Stop the failed benchmark
      ansible.builtin.import_tasks: stop_units.yml
      vars:
        __experiment_unit_hosts: "{{ [inventory_hostname] + __experiment_followers }}"
    - name: Run the benchmark for the last time
      block:
        - name: Retry the benchmark
          ansible.builtin.include_tasks: benchmark.yml
      rescue:
        - *report
        - name: End the series, or only that of this variant, because the retry has no result either
          ansible.builtin.include_tasks: give_up.yml
          vars:
            __experiment_failure: "{{ ansible_failed_result | lambdafs.cluster._failure_text }}"
