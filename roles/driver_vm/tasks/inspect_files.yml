---
- name: Check the Hadoop, SSH and NTP configuration for drift
  lambdafs.cluster._hadoop_config_info:
    files: >-
      {{ __driver_vm_hadoop_files + _driver_vm_plan.expected_files + [__driver_vm_key_line] + __driver_vm_identity_files }}
  become: true
  vars:
    ansible_become_user: "{{ lambdafs_ssh_user }}" # root may be unable to read the home directory
  register: __driver_vm_inspected
  when: _driver_vm_plan.expected_files | length > 0 and __driver_vm_public_key.stdout is defined
