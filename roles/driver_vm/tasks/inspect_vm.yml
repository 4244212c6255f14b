---
- name: Read the software bundle
  ansible.builtin.import_tasks: bundle.yml

- name: Inspect the Hadoop and Java installation
  lambdafs.cluster.hadoop_vm_info:
    method: "{{ __driver_vm_question.method }}"
    preinstalled_home: "{{ __driver_vm_question.preinstalled_home }}"
    archive_home: "{{ __driver_vm_question.archive_home }}"
    jdk: "{{ __driver_vm_question.jdk }}"
    jdk_preinstalled_home: "{{ __driver_vm_question.jdk_preinstalled_home }}"
    jdk_archive_home: "{{ __driver_vm_question.jdk_archive_home }}"
    jdk_package: "{{ __driver_vm_question.jdk_package }}"
    links: "{{ __driver_vm_question.links }}"
    files: "{{ __driver_vm_question.files }}"
    packages: "{{ __driver_vm_question.packages }}"
    units: {chrony.service: []}
  register: _driver_vm_found
