---
# Runs on the control node, once the drivers have the selected software
- name: Read the software bundle
  ansible.builtin.import_tasks: bundle.yml

- name: Record the deployment's software
  lambdafs.cluster._deployment_software:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_cluster_name }}"
    project: "{{ lambdafs_project }}"
    group_name: "{{ lambdafs_security_group_name }}"
    records_file: "{{ __lambdafs_records_file }}"
    files: >-
      {{ (__driver_vm_shared_sources
          | lambdafs.cluster._software_selection(__driver_vm_given_bundle, __lambdafs_software_tags)).record }}
    known_tags: "{{ __lambdafs_software_tags }}"
  vars:
    # A setting that depends on the host or its file system is undefined here, and is not recorded
    __driver_vm_shared_sources: >-
      {{ __driver_vm_sources | dict2items | selectattr('value.source', 'defined') | selectattr('value.checksum', 'defined')
         | items2dict }}
