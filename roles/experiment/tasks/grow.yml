---
- name: Save the original sizes of the Auto Scaling groups
  ansible.builtin.copy:
    content: "{{ __experiment_groups | to_nice_json }}\n"
    dest: "{{ __experiment_groups_file }}"
    mode: "0644"

- name: Record that the experiment has started
  ansible.builtin.import_role:
    name: lambdafs.cluster.state
    tasks_from: operation.yml
  vars:
    _state_started:
      experiment: [groups, settings]
    _state_note:
      experiment_file: "{{ experiment_file | lambdafs.cluster._or_empty }}"
      groups: "{{ __experiment_groups | to_json }}"

- name: Scale the groups for the largest point
  ansible.builtin.include_tasks: scale.yml
  vars:
    __experiment_size: "{{ __experiment_part.sizes[0] }}"
    __experiment_sizes: "{{ __experiment_sizes_wanted if __experiment_part.sizes else __experiment_groups }}"

# They may have warm or stale caches, older properties than the results will record, or those of an interrupted experiment.
# This follows the scaling, so that a lack of capacity does not leave the caches on
- name: Restart λFS's NameNodes with the deployment's settings and empty caches
  ansible.builtin.include_tasks: restore_openwhisk.yml
  when: _experiment_system == 'lambdafs' and lambdafs_eks | bool

- name: Record that OpenWhisk's release has to be restored
  ansible.builtin.copy:
    content: "{{ __experiment.definition.name }}\n"
    dest: "{{ __experiment_release_marker }}"
    mode: "0644"
  when: __experiment_part.sizes[0].changes_release | default(false)
