---
- name: Delete the saved NameNode jar
  ansible.builtin.file:
    path: "{{ __eks_openwhisk_saved.jar }}"
    state: absent
  connection: "{{ __eks_openwhisk_client_connection }}"
  delegate_to: "{{ eks_openwhisk_client }}"
  when: __eks_openwhisk_saved is defined
