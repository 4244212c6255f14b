---
- name: Restart the NameNode
  ansible.builtin.systemd_service:
    name: hopsfs-namenode.service
    state: restarted
  no_log: true # the unit's status has its Java options
  when: inventory_hostname == __hopsfs_namenode_restarted

- name: Wait for the restarted NameNode to accept connections
  ansible.builtin.include_tasks: wait.yml
  when: inventory_hostname == __hopsfs_namenode_restarted
