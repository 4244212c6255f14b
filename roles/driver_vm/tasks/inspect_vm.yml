---
- name: Read the software bundle
  ansible.builtin.import_tasks: bundle.yml

- name: Inspect the Hadoop and Java installation
  lambdafs.cluster.hadoop_vm_info:
    method: "{{ __driver_vm_query.method }}"
    preinstalled_home: "{{ __driver_vm_query.preinstalled_home }}"
    archive_home: "{{ __driver_vm_query.archive_home }}"
    jdk: "{{ __driver_vm_query.jdk }}"
    jdk_preinstalled_home: "{{ __driver_vm_query.jdk_preinstalled_home }}"
    jdk_archive_home: "{{ __driver_vm_query.jdk_archive_home }}"
    jdk_package: "{{ __driver_vm_query.jdk_package }}"
    links: "{{ __driver_vm_query.links }}"
    files: "{{ __driver_vm_query.files }}"
    packages: "{{ __driver_vm_query.packages }}"
    client_address: "{{ __driver_vm_query.client_address }}"
    units: "{{ __driver_vm_query.units }}"
  register: _driver_vm_found
