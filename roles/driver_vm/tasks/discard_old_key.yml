---
- name: Find the logins that accept the old SSH key
  ansible.builtin.import_tasks: find_logins.yml

- name: Revoke the old SSH key
  lambdafs.cluster._home_ssh:
    home: "~{{ item }}"
    revoke: ["{{ __driver_vm_old_key }}"]
  become: true
  vars:
    ansible_become_user: "{{ item }}"
  loop: "{{ __driver_vm_logins }}"
  throttle: "{{ 0 if __lambdafs_on_aws else 1 }}" # the hosts may share one home directory
  when: _driver_vm_key_renewing

- name: Remove the old private key from the drivers
  ansible.builtin.file:
    path: "{{ __driver_vm_old_identity }}"
    state: absent
  when: inventory_hostname in driver_vm_drivers

# The file is overwritten, because a deleted file would be restored from the shared state
- name: Mark the SSH key rotation as finished
  ansible.builtin.copy:
    content: "finished\n"
    dest: "{{ __driver_vm_old_key_file }}"
    mode: "0600"
  connection: local
  delegate_to: localhost
  become: false
  run_once: true
  when: _driver_vm_key_renewing
