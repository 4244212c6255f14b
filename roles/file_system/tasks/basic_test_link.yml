---
- name: Make its directory
  ansible.builtin.file:
    path: "{{ file_system_basic_test_config | dirname }}"
    state: directory
    mode: "0755"
  when: not __file_system_test_config.stat.exists

- name: Lead it to the driver's configuration
  ansible.builtin.file:
    src: "{{ driver_vm_conf_dir }}/hdfs-site.xml"
    dest: "{{ file_system_basic_test_config }}"
    state: link
    force: "{{ ansible_check_mode }}"
  when: not __file_system_test_config.stat.exists or __file_system_test_config.stat.islnk

# A file of the image may be older than the deployment; what it holds besides stays
- name: Give a file that is there already the driver's properties
  lambdafs.cluster.hadoop_config:
    path: "{{ file_system_basic_test_config }}"
    format: xml
    properties: >-
      {{ __driver_vm_facts | combine({'extra': driver_vm_properties.hdfs_site | default({})})
         | lambdafs.cluster.hadoop_properties('hdfs_site', 'client') }}
  when: __file_system_test_config.stat.exists and not __file_system_test_config.stat.islnk
