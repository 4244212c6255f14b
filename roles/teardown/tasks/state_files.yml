---
- name: Delete the local state files
  ansible.builtin.file:
    path: "{{ __lambdafs_state_dir }}/{{ item }}"
    state: absent
  loop: "{{ __teardown_files | default(teardown_state_files) | lambdafs.cluster._own_state_files(__lambdafs_state_dir) }}"
