---
# Hadoop and Java start slowly, so they are checked once per run, and only if the run installed or wrote something
- name: Check that Hadoop runs
  lambdafs.cluster._program_output:
    argv: ["{{ driver_vm_hadoop_home }}/bin/hdfs", version]
    environment: "{{ _driver_vm_plan.environment }}"
  register: __driver_vm_version
  when: not ansible_check_mode and __driver_vm_version is not defined and not __driver_vm_is_unchanged

- name: Check that Java runs
  ansible.builtin.command:
    argv: ["{{ driver_vm_java_home }}/bin/java", -version]
    chdir: /
  register: __driver_vm_java_version
  changed_when: false
  when: not ansible_check_mode and __driver_vm_java_version is not defined and not __driver_vm_is_unchanged
