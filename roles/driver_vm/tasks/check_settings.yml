---
- name: Read the software bundle
  ansible.builtin.import_tasks: bundle.yml

- name: Validate the driver and client settings
  ansible.builtin.assert:
    that: __driver_vm_problems | length == 0
    fail_msg: "{{ __driver_vm_problems | join('\n') }}"
    quiet: true
  vars:
    __driver_vm_problems: "{{ __lambdafs_blank_problems or __driver_vm_given | lambdafs.cluster._driver_problems }}"
    __driver_vm_given:
      system: "{{ driver_vm_system }}"
      install_method: "{{ driver_vm_install_method }}"
      jdk: "{{ driver_vm_jdk }}"
      ndb_mgmd_hosts: "{{ driver_vm_ndb_mgmd_hosts }}"
      ndb_sql_hosts: "{{ driver_vm_ndb_sql_hosts }}"
      zookeeper_hosts: "{{ driver_vm_zookeeper_hosts }}"
      properties: "{{ driver_vm_properties }}"
      files: "{{ _driver_vm_files }}"
      software: "{{ _driver_vm_software }}"
      plan: "{{ _driver_vm_plan }}"
