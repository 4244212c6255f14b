---
# Runs on a driver. The files would use NDB's memory, and enlarge the namespace of the other file system
- name: Stop the benchmark units of an interrupted experiment
  lambdafs.cluster.transient_unit:
    name: "{{ item.0 }}"
    state: stopped
  loop: >-
    {{ ['lambdafs-benchmark-leader', 'lambdafs-benchmark-follower']
       | product([inventory_hostname] + groups['client_' ~ driver_vm_system] | default([])) }}
  delegate_to: "{{ item.1 }}"
  become: true
  ignore_unreachable: true # a client may still be booting or terminating
  any_errors_fatal: false
  failed_when: false # each run checks that no unit is left, after which the added VMs are removed

- name: Delete the experiment's directory
  ansible.builtin.import_tasks: workspace.yml
  vars:
    __experiment_workspace_state: absent
