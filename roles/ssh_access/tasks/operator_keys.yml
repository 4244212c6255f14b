---
# Runs on one VM, as the SSH user. Preflight has checked that the list has the key of this run
- name: Read the authorized SSH keys
  ansible.builtin.slurp:
    src: ~/.ssh/authorized_keys
  register: __ssh_access_authorized

- name: Authorize the operators' SSH keys
  ansible.posix.authorized_key:
    user: "{{ lambdafs_ssh_user }}"
    path: "{{ __ssh_access_authorized.source }}"
    manage_dir: false
    key: "{{ __ssh_access_changes.add | join('\n') }}"
  when: __ssh_access_changes.add | length > 0

- name: Report the SSH keys that lambdafs_operator_keys no longer has
  ansible.builtin.debug:
    msg: "{{ __ssh_access_changes.revoke }}"
  when: __ssh_access_changes.revoke | length > 0

- name: Revoke the removed SSH keys
  ansible.posix.authorized_key:
    user: "{{ lambdafs_ssh_user }}"
    path: "{{ __ssh_access_authorized.source }}"
    manage_dir: false
    key: "{{ item }}"
    state: absent
  loop: "{{ __ssh_access_changes.revoke }}"
