---
- name: Report that the OpenWhisk endpoint is unknown
  ansible.builtin.debug:
    msg: >-
      The OpenWhisk API host is unknown in this run, so serverless.endpoint in {{ driver_vm_conf_dir }}/hdfs-site.xml
      is left unchanged
  when: driver_vm_system == 'lambdafs' and _driver_vm_facts.endpoint | length == 0

- name: Write Hadoop's configuration
  lambdafs.cluster.hadoop_config:
    files: "{{ __driver_vm_hadoop_files }}"
  register: __driver_vm_written

# Commands that run without a login shell, as with sudo, get JAVA_HOME only from this file
- name: Set JAVA_HOME in hadoop-env.sh
  ansible.builtin.lineinfile:
    path: "{{ _driver_vm_plan.java_line.path }}"
    regexp: "^{{ _driver_vm_plan.java_line.prefix }}"
    line: "{{ _driver_vm_plan.java_line.line }}"
    create: true
    owner: root
    group: root
    mode: "{{ _driver_vm_plan.java_line.mode }}"
  when: not ansible_check_mode or _driver_vm_plan.found.installed

- name: Give each user a log directory in hadoop-env.sh
  ansible.builtin.lineinfile:
    path: "{{ _driver_vm_plan.log_line.path }}"
    line: "{{ _driver_vm_plan.log_line.line }}"
    create: true
    mode: "{{ _driver_vm_plan.java_line.mode }}"
  when: not ansible_check_mode or _driver_vm_plan.found.installed

- name: Write the shell profile and the driver's SSH key and known hosts
  lambdafs.cluster._vm_files:
    record: true
    files: "{{ [_driver_vm_plan.profile] + __driver_vm_identity_files + _driver_vm_plan.known_hosts }}"
