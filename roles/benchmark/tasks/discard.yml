---
# Runs on each host after a run was interrupted
- name: Remove what an interrupted run has left
  become: true
  ignore_unreachable: true # a client may be booting or terminating, and the units end by themselves
  any_errors_fatal: false
  block:
    - name: Stop the leader or the follower
      lambdafs.cluster._transient_unit:
        name: "{{ item }}"
        state: stopped
      loop: "{{ __benchmark_units.values() | list if group_names | select('match', 'driver_|client_') is any else [] }}"

    - name: Stop the CPU sampler and the pause of unattended upgrades
      lambdafs.cluster._benchmark_cpu:
        state: stopped

    - name: Remove the run directory
      lambdafs.cluster._benchmark_cleanup:
        path: "{{ __benchmark_run_dir }}"
      when: group_names | select('match', 'driver_|client_') is any
