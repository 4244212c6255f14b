---
- name: Select the software
  lambdafs.cluster._host_plan:
    name: driver_vm_software
  no_log: "{{ ansible_verbosity > 2 }}"
  register: _driver_vm_software_plan

- name: Identify the build of Hadoop
  lambdafs.cluster._hadoop_build_info:
    system: "{{ driver_vm_system }}"
    homes: "{{ _driver_vm_software_plan.homes }}"
    links: "{{ _driver_vm_software_plan.archives | rejectattr('name', 'eq', 'helm') | items2dict('link', 'directory') }}"
    keep: "{{ _driver_vm_software_plan.keep }}"
  become: true
  register: _driver_vm_build
