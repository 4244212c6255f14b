---
ansible_user: "{{ lambdafs_ssh_user }}"
ansible_host: >-
  {{ public_ip_address if lambdafs_connection == 'public' and public_ip_address else private_ip_address }}
ansible_ssh_private_key_file: "{{ lambdafs_ssh_private_key_file | lambdafs.cluster._local_path }}"
# Stronger than the environment, where AWX switches it off
ansible_host_key_checking: true
ansible_ssh_common_args: >-
  -o HostKeyAlias={{ instance_id }}
  -o CheckHostIP=no
  -o ServerAliveInterval=30
  -o ServerAliveCountMax=10
  {{ ((lambdafs_state_dir | lambdafs.cluster._local_path) ~ '/known_hosts') | lambdafs.cluster._ssh_options(
       lambdafs_ssh_private_key_file | lambdafs.cluster._local_path,
       lambdafs_ssh_public_key_file | lambdafs.cluster._local_path,
       lambdafs_ssh_public_key | lambdafs.cluster._or_empty) }}
  -o StrictHostKeyChecking={{ 'yes' if lambdafs_host_keys == 'console' else 'accept-new' }}
  {{ lambdafs_bastion | lambdafs.cluster._or_empty | lambdafs.cluster._bastion_options(
       lookup('ansible.builtin.config', 'ssh_args', plugin_type='connection', plugin_name='ssh'))
     if lambdafs_connection == 'bastion' else '' }}
