---
- name: Restore the original sizes of the Auto Scaling groups
  ansible.builtin.include_tasks: scale.yml
  vars:
    __experiment_sizes: "{{ __experiment_groups }}"

- name: Restore the settings of OpenWhisk and λFS's NameNodes
  ansible.builtin.include_tasks: restore_openwhisk.yml
  when: lambdafs_eks | bool and (_experiment_interrupted or __experiment_lambdafs_changes | length > 0)
