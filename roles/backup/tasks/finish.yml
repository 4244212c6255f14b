---
- name: Save the database
  ansible.builtin.include_tasks: save_rows.yml
  when: __backup_saves_ndb

- name: Check that the backup is complete, and publish it
  lambdafs.cluster._backup_set:
    state: sealed
    store: "{{ __backup_own_store }}"
    new: "{{ __backup_started.new }}"
    znodes: "{{ __backup_znodes.znodes | default(0) }}"
    ndb: "{{ __backup_ndb | combine({'file_systems': __lambdafs_databases | default({})}) if __backup_ndb is defined else {} }}"
    parts: "{{ __backup_stored.results | default([]) | map(attribute='part', default={}) }}"
    accepts_collapse: "{{ backup_accept_collapse }}"
  register: __backup_encrypted
