---
# Used by the role eks_openwhisk, which sets _driver_vm_jar_class and _driver_vm_jar_path (empty unless the user gave one)
- name: Select the software
  lambdafs.cluster._host_plan:
    name: driver_vm_software
    inputs:
      recorded: "{{ __lambdafs_software_tags | default({}) }}"
      bundle_plans: "{{ __driver_vm_plan_names }}"
  register: __driver_vm_software_plan

- name: Find the NameNode jar
  lambdafs.cluster._namenode_jar_info:
    path: "{{ _driver_vm_jar_path or omit }}"
    homes: "{{ __driver_vm_software_plan.homes }}"
    main_class: "{{ _driver_vm_jar_class }}"
  register: _driver_vm_jar
