---
# The data nodes start while ZooKeeper is configured
- name: Start NDB
  ansible.builtin.import_playbook: ndb_start.yml

- name: Set up ZooKeeper
  ansible.builtin.import_playbook: zookeeper.yml

- name: Finish the setup of NDB
  ansible.builtin.import_playbook: ndb_finish.yml
