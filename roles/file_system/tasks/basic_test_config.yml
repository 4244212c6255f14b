---
# The basic test has no option for its configuration: after the class path, it reads a path that is hard-coded in its jar
- name: Inspect the basic test's configuration file
  ansible.builtin.stat:
    path: "{{ file_system_basic_test_config | lambdafs.cluster._or_empty }}"
    get_checksum: false
    get_mime: false
    get_attributes: false
  register: __file_system_test_config

- name: Update the basic test's configuration file
  ansible.builtin.include_tasks: basic_test_link.yml
  when: __file_system_test_config.stat.lnk_target | default('') != driver_vm_conf_dir ~ '/hdfs-site.xml'
