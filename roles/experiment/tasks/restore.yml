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
  when: &has_cached lambdafs_eks | bool and (_experiment_interrupted or 'lambdafs' in _experiment_wanted)

- name: Record that λFS's cache is off
  ansible.builtin.import_role:
    name: lambdafs.cluster.state
    tasks_from: operation.yml
  vars:
    _state_finished:
      experiment: [lambdafs_cache]
  when: *has_cached
