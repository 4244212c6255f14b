---
- name: Restore the original sizes of the Auto Scaling groups
  ansible.builtin.include_tasks: scale.yml
  vars:
    __experiment_sizes: "{{ __experiment_groups }}"

# Their caches are on, and still hold the deleted directory
- name: Restore the settings of OpenWhisk and restart λFS's NameNodes
  ansible.builtin.include_tasks: restore_openwhisk.yml
  vars:
    __lambdafs_measures_cache: false # abort.yml runs inside the series
  when: lambdafs_eks | bool and (_experiment_interrupted or 'lambdafs' in _experiment_wanted)
