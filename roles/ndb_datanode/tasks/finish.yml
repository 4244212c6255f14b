---
# Must follow start.yml in the same run
- name: Wait for the data nodes and restart outdated ones
  ansible.builtin.include_tasks:
    file: service.yml
    apply:
      tags: [ndb, service]
  when: _ndb_datanode_steps.values() is any
  tags: [ndb, service]

- name: Check data node health
  ansible.builtin.include_tasks:
    file: health.yml
    apply:
      tags: [ndb, health]
  when: _ndb_datanode_steps.values() is any
  tags: [ndb, health]
