---
- name: Write the SSH configuration for the VMs
  lambdafs.cluster._ssh_config:
    directory: "{{ __lambdafs_state_dir }}"
    connection: "{{ lambdafs_connection }}"
    bastion: "{{ lambdafs_bastion | lambdafs.cluster._or_empty }}"
    user: "{{ lambdafs_ssh_user }}"
    private_file: "{{ __lambdafs_ssh_private_key_file }}"
    public_file: "{{ __lambdafs_ssh_public_key_file }}"
    public_key: "{{ lambdafs_ssh_public_key | lambdafs.cluster._or_empty }}"
    pinned: "{{ lambdafs_host_keys == 'console' }}"
