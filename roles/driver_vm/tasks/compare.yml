---
- name: Compare Hadoop's configuration with the deployment
  lambdafs.cluster.hadoop_config:
    files: "{{ __driver_vm_hadoop_files }}"
  check_mode: true
  diff: false
  register: __driver_vm_compared
  changed_when: false

- name: Check that Hadoop's configuration has not drifted
  ansible.builtin.assert:
    that: __driver_vm_differing | length == 0
    fail_msg: >-
      {{ inventory_hostname }}: {{ __driver_vm_differing | join('; ') }}: run the configure stage
    quiet: true
  vars:
    __driver_vm_differing: "{{ __driver_vm_compared.files | lambdafs.cluster._hadoop_drift }}"
  when: not ansible_check_mode
