---
# Runs on a server whose VM is to be terminated
- name: Query the members of the ensemble
  lambdafs.cluster.zookeeper_info:
    servers: "{{ _zookeeper_queries }}"
  delegate_to: "{{ __lambdafs_zookeeper_staying | first }}"
  register: __zookeeper_ensemble

- name: Record whether the server may still be a member
  ansible.builtin.set_fact:
    _zookeeper_is_member: "{{ not __zookeeper_ensemble.quorum or _zookeeper_own.id in __zookeeper_ensemble.member_ids }}"
