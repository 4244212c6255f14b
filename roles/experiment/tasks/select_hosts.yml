---
# Takes the place of scaling on the user's own machines. Clients would find every NameNode that runs
- name: Stop the HopsFS NameNodes that this point does not use
  ansible.builtin.systemd_service:
    name: hopsfs-namenode.service
    state: stopped
  no_log: true # the unit's status has its Java options
  loop: "{{ groups['namenode_hopsfs'] | difference(__lambdafs_scaled.namenode_hopsfs) }}"
  delegate_to: "{{ item }}"
  become: true
