---
# After start.yml, in the same run
- name: Bring every node to what it should be, unless all are
  ansible.builtin.include_tasks:
    file: service.yml
    apply:
      tags: [ndb, service]
  when: not __ndb_datanode_steady
  tags: [ndb, service]

- name: Health
  ansible.builtin.include_tasks:
    file: health.yml
    apply:
      tags: [ndb, health]
  when: not __ndb_datanode_steady
  tags: [ndb, health]
