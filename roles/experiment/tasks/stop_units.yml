---
# Runs on a driver or on the control node, for __experiment_unit_hosts
- name: Stop the benchmark units of an interrupted run
  lambdafs.cluster._transient_unit:
    name: "{{ item.0 }}"
    state: stopped
  loop: "{{ ['lambdafs-benchmark-leader', 'lambdafs-benchmark-follower'] | product(__experiment_unit_hosts) }}"
  connection: ssh
  delegate_to: "{{ item.1 }}"
  become: true
  ignore_unreachable: true # a client may still be booting or terminating
  any_errors_fatal: false
  failed_when: false # each run checks that no unit is left, after which the added VMs are removed
