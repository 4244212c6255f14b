---
- name: Check whether the MySQL data directory exists
  ansible.builtin.stat:
    path: "{{ ndb_sql_data_dir }}"
    get_checksum: false
    get_mime: false
    get_attributes: false
  register: __ndb_sql_data

- name: Initialize the MySQL data directory
  ansible.builtin.include_tasks:
    file: initialize.yml
    apply:
      tags: [ndb, configure]
  when: not __ndb_sql_data.stat.exists
