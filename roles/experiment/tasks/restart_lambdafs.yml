---
# Runs on λFS's driver before __experiment_run. Deployments beyond the number in use stay registered, and nothing invokes them
- name: Restart λFS's NameNodes
  ansible.builtin.include_role:
    name: lambdafs.cluster.eks_openwhisk
    tasks_from: replace_namenodes.yml
    apply:
      connection: local
      delegate_to: localhost
      become: false
  vars:
    _eks_openwhisk_temporary: "{{ __experiment_variant.namenodes }}"
  when: lambdafs_eks | bool
