---
# Delegated, so that no tag or limit leaves a client without the key. The role driver_vm writes the other properties
- name: Wait until the λFS drivers and clients answer over SSH
  ansible.builtin.wait_for_connection:
    timeout: "{{ lambdafs_ssh_timeout }}"
  connection: ssh
  delegate_to: "{{ item }}"
  loop: &hosts >-
    {{ (groups['driver_lambdafs'] | default([]) + groups['client_lambdafs'] | default([]))
       | reject('in', __lambdafs_left_out) }}
  when: not ansible_check_mode

- name: Write the NameNodes' key on the λFS drivers and clients
  lambdafs.cluster._hadoop_client_key:
    key: "{{ _eks_openwhisk_namenode_key }}"
  connection: ssh
  delegate_to: "{{ item }}"
  become: true
  loop: *hosts
