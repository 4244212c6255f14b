---
- name: Wait for the NameNode to accept connections
  ansible.builtin.wait_for:
    host: "{{ private_ip_address }}"
    port: "{{ __hopsfs_namenode_port }}"
    timeout: "{{ hopsfs_namenode_start_timeout }}"
    msg: >-
      nothing listened on {{ private_ip_address }}:{{ __hopsfs_namenode_port }} within {{ hopsfs_namenode_start_timeout }}
      seconds, expected HopsFS's NameNode
  vars:
    ansible_ssh_retries: "{{ __lambdafs_ssh_retries }}"
  when: not ansible_check_mode
  register: __hopsfs_namenode_wait
  # The next task reports a failure, but a crashed module leaves no message
  failed_when: __hopsfs_namenode_wait is failed and __hopsfs_namenode_wait.msg is not defined

- name: Report why the NameNode does not listen
  lambdafs.cluster._failed_wait:
    unit: hopsfs-namenode
    failure: "{{ __hopsfs_namenode_wait.msg }}"
  when: __hopsfs_namenode_wait.msg is defined
