---
- name: Tell that OpenWhisk's address is not known
  ansible.builtin.debug:
    msg: >-
      no address of OpenWhisk is known in this run: serverless.endpoint of {{ driver_vm_conf_dir }}/hdfs-site.xml stays as it is
  when: driver_vm_system == 'lambdafs' and __driver_vm_facts.endpoint | length == 0

- name: Write Hadoop's configuration
  lambdafs.cluster.hadoop_config:
    files: "{{ __driver_vm_hadoop_files }}"
    owner: root
  register: __driver_vm_written

# Where there is no login shell, as with sudo
- name: Tell Hadoop where Java is
  ansible.builtin.lineinfile:
    path: "{{ __driver_vm_java_line.path }}"
    regexp: "^{{ __driver_vm_java_line.prefix }}"
    line: "{{ __driver_vm_java_line.line }}"
    create: true
    owner: root
    group: root
    mode: "{{ __driver_vm_java_line.mode }}"
  when: not ansible_check_mode or __driver_vm_found.installed

- name: Write the environment of login shells, and what a driver needs to reach other VMs
  lambdafs.cluster.vm_files:
    files: "{{ [__driver_vm_profile] + __driver_vm_own_ssh_files }}"
