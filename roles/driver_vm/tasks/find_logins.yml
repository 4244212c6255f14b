---
- name: Find every login that accepts the deployment's SSH key
  lambdafs.cluster._key_logins_info:
    recorded: "{{ [lambdafs_ssh_user] + __lambdafs_host.former_users | default([]) }}"
    public_keys: "{{ __driver_vm_public_keys }}"
  become: true
  register: __driver_vm_key_logins
  when: not __lambdafs_on_aws
