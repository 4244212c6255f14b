---
- name: Check the Hadoop, SSH and NTP configuration for drift
  lambdafs.cluster.hadoop_config_info:
    files: "{{ __driver_vm_all_files }}"
  become: true
  become_user: "{{ lambdafs_ssh_user }}" # the home may deny root
  register: __driver_vm_inspected
  when:
    - _driver_vm_complete and _driver_vm_plan.problems | length == 0 and not __driver_vm_has_operator_files
    - __driver_vm_public_key.stdout is defined
    - not __driver_vm_runs_chrony or _driver_vm_found.units['chrony.service'].settled
