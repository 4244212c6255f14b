---
- name: Select the software
  lambdafs.cluster._host_plan:
    name: driver_vm_software
    inputs:
      recorded: "{{ __lambdafs_software_tags | default({}) }}"
      bundle_plans: "{{ __driver_vm_plan_names }}"
  register: __driver_vm_software_plan

- name: Identify the build of Hadoop
  lambdafs.cluster._hadoop_build_info:
    system: "{{ driver_vm_system }}"
    homes: "{{ __driver_vm_software_plan.homes }}"
    links: "{{ __driver_vm_software_plan.archives | rejectattr('name', 'eq', 'helm') | items2dict('link', 'directory') }}"
    keep: "{{ __driver_vm_software_plan.keep }}"
  become: true
  register: _driver_vm_build
