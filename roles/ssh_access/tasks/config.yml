---
- name: Write the SSH configuration for the VMs
  lambdafs.cluster._ssh_config:
    directory: "{{ lambdafs_state_dir }}"
    connection: "{{ lambdafs_connection }}"
    bastion: "{{ lambdafs_bastion }}"
    user: "{{ lambdafs_ssh_user }}"
    private_file: "{{ lambdafs_ssh_private_key_file }}"
    public_file: "{{ lambdafs_ssh_public_key_file }}"
    public_key: "{{ lambdafs_ssh_public_key }}"
    pinned: "{{ lambdafs_host_keys == 'console' }}"
