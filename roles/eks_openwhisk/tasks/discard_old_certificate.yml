---
# The old certificate is overwritten, not deleted, because the shared state would restore a deleted file
- name: Mark the certificate rotation as finished
  ansible.builtin.copy:
    content: "finished\n"
    dest: "{{ __eks_openwhisk_previous_path }}"
    mode: "0644"
  when: _eks_openwhisk_renewing
