---
- name: Create the basic test's configuration directory
  lambdafs.cluster._vm_files:
    record: true
    files:
      - path: "{{ file_system_basic_test_config | lambdafs.cluster._or_empty | dirname }}"
        state: directory
        mode: "0755"
        force: false
  when: not __file_system_test_config.stat.exists

- name: Link the basic test's configuration to the driver's hdfs-site.xml
  ansible.builtin.file:
    src: "{{ driver_vm_conf_dir }}/hdfs-site.xml"
    dest: "{{ file_system_basic_test_config | lambdafs.cluster._or_empty }}"
    state: link
    force: "{{ ansible_check_mode }}"
  when: not __file_system_test_config.stat.exists or __file_system_test_config.stat.islnk

# A file from the AMI may predate the deployment. Its other properties are kept
- name: Write the driver's properties to the basic test's existing configuration
  lambdafs.cluster.hadoop_config:
    path: "{{ file_system_basic_test_config | lambdafs.cluster._or_empty }}"
    format: xml
    mode: o-rwx # it gets the NameNodes' key
    properties: "{{ __file_system_site.properties }}"
    overrides: "{{ __file_system_site.overrides }}"
  vars:
    __file_system_site: >-
      {{ _driver_vm_facts | lambdafs.cluster._hadoop_files('client', driver_vm_conf_dir, driver_vm_properties) | first }}
  when: __file_system_test_config.stat.exists and not __file_system_test_config.stat.islnk
