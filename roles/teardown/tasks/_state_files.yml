---
- name: Delete the local state files
  ansible.builtin.file:
    path: "{{ __lambdafs_state_dir }}/{{ item }}"
    state: absent
  loop: "{{ __teardown_files | default(teardown_state_files) }}"
  when: (__lambdafs_state_dir ~ '/' ~ item) | lambdafs.cluster._output_problems('lambdafs_state_dir') | length == 0
