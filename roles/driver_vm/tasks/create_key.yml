---
# Runs on the control node. An existing key pair is replaced only if __driver_vm_regenerate_key is set
- name: Generate the deployment's SSH key pair
  community.crypto.openssh_keypair:
    path: "{{ __driver_vm_ssh_key }}"
    type: ed25519
    comment: "lambdafs {{ lambdafs_cluster_name }}"
    regenerate: "{{ 'always' if __driver_vm_regenerate_key | default(false) else 'never' }}"
    mode: "0600"
  # In check mode before the first run, the directory does not exist yet
  when: __driver_vm_ssh_key | dirname is directory
