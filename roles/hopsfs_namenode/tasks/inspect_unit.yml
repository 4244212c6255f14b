---
- name: Inspect the NameNode service
  lambdafs.cluster._hadoop_vm_info:
    preinstalled_home: "{{ driver_vm_hadoop_home }}"
    archive_home: "{{ driver_vm_hadoop_home }}"
    jdk: preinstalled
    jdk_preinstalled_home: "{{ driver_vm_java_home }}"
    units: {hopsfs-namenode.service: "{{ __hopsfs_namenode_files }}"}
  register: __hopsfs_namenode_found
