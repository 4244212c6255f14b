---
# Used by the role eks_openwhisk, which sets _driver_vm_jar_class and _driver_vm_jar_path (empty unless the user gave one)
- name: Read the software bundle
  ansible.builtin.import_tasks: bundle.yml

- name: Find the NameNode jar
  lambdafs.cluster.namenode_jar_info:
    path: "{{ _driver_vm_jar_path or omit }}"
    homes: "{{ __driver_vm_homes[__driver_vm_method] }}"
    main_class: "{{ _driver_vm_jar_class }}"
  register: _driver_vm_jar
