---
# SSH reads a key twice, to offer it and to sign: a login that meets the new key in between goes on with this one
- name: Look for the driver's present key
  ansible.builtin.stat:
    path: "{{ driver_vm_ssh_identity }}"
    get_checksum: false
  register: __driver_vm_identity

- name: Keep it until the renewal ends
  ansible.builtin.copy:
    src: "{{ driver_vm_ssh_identity }}"
    dest: "{{ __driver_vm_earlier_identity }}"
    remote_src: true
    owner: "{{ lambdafs_ssh_user }}"
    group: "{{ lambdafs_ssh_user }}"
    mode: "0600"
  diff: false
  when: __driver_vm_identity.stat.exists
