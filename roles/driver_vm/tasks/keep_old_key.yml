---
# SSH reads a key twice, to offer it and to sign. If the key is replaced in between, the login falls back to this copy
- name: Check whether the driver has an SSH key
  ansible.builtin.stat:
    path: "{{ driver_vm_ssh_identity }}"
    get_checksum: false
  register: __driver_vm_identity

- name: Record the copy for the teardown
  lambdafs.cluster._record_paths:
    paths: ["{{ __driver_vm_old_identity }}"]
  when: __driver_vm_identity.stat.exists

- name: Keep a copy of the old SSH key until the rotation ends
  ansible.builtin.copy:
    src: "{{ driver_vm_ssh_identity }}"
    dest: "{{ __driver_vm_old_identity }}"
    remote_src: true
    owner: "{{ lambdafs_ssh_user }}"
    group: "{{ __lambdafs_ssh_group }}"
    mode: "0600"
  diff: false
  when: __driver_vm_identity.stat.exists
