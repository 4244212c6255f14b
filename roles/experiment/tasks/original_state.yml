---
# Runs on the control node before the first change
- name: Determine the original sizes of the Auto Scaling groups
  ansible.builtin.set_fact:
    __experiment_groups: >-
      {{ (lookup('ansible.builtin.file', __experiment_groups_file) | from_json) if __experiment_groups_file is file
         else __experiment_recorded_groups | from_json if __experiment_recorded_groups else __experiment_groups_found }}
    _experiment_interrupted: "{{ __experiment_groups_file is file or __experiment_recorded_groups | length > 0 }}"
    # Whether another control node ran the interrupted experiment. Only that node knows whether OpenWhisk's release was changed
    __experiment_ran_elsewhere: "{{ __experiment_groups_file is not file and __experiment_recorded_groups | length > 0 }}"
    __experiment_first_drivers: "{{ __experiment_drivers }}"
    __experiment_size_history: [["{{ now().timestamp() }}", "{{ __experiment_groups_found }}"]]
