---
# The basic test takes no path: it reads one that is written in its jar, after what the class path holds
- name: Look at the file that the basic test reads
  ansible.builtin.stat:
    path: "{{ file_system_basic_test_config }}"
    get_checksum: false
    get_mime: false
    get_attributes: false
  register: __file_system_test_config

- name: Have it give the driver's configuration, unless it leads there
  ansible.builtin.include_tasks: basic_test_link.yml
  when: __file_system_test_config.stat.lnk_target | default('') != driver_vm_conf_dir ~ '/hdfs-site.xml'
