---
# The file is overwritten, because a deleted file would be restored from the shared state
- name: Mark the certificate rotation as finished
  ansible.builtin.copy:
    content: "finished\n"
    dest: "{{ __eks_openwhisk_previous_path }}"
    mode: "0644"
  when: _eks_openwhisk_renewing
