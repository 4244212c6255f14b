---
# Runs on λFS's driver. Deployments beyond the number in use stay registered, and nothing invokes them
- name: Restart λFS's NameNodes with the configuration of this point
  ansible.builtin.include_role:
    name: lambdafs.cluster.eks_openwhisk
    tasks_from: restart_namenodes.yml
    apply:
      connection: local
      delegate_to: localhost
      become: false
  vars:
    _file_system_temporary_properties: "{{ __experiment_size.namenode_properties }}"
  when: lambdafs_eks | bool
