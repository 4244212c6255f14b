---
# Runs on λFS's driver. The properties replace those of the previous run
- name: Reconfigure λFS's NameNodes
  ansible.builtin.include_role:
    name: lambdafs.cluster.file_system
    tasks_from: namenode_config.yml
    apply:
      connection: local
      delegate_to: localhost
      become: false
  vars:
    _file_system_temporary_properties: "{{ __experiment_run.namenode_properties }}"
  when: lambdafs_eks | bool

- name: Reconfigure λFS's clients
  lambdafs.cluster.hadoop_config:
    files:
      - {path: "{{ driver_vm_conf_dir }}/hdfs-site.xml", format: xml, properties: {}}
      - {path: "{{ driver_vm_conf_dir }}/core-site.xml", format: xml, properties: {}}
    temporary_properties: "{{ __experiment_run.properties }}"
  loop: "{{ [inventory_hostname] + groups['client_lambdafs'] | default([]) }}"
  delegate_to: "{{ item }}"
  become: true
