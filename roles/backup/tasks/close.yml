---
- name: Remove the local copies of files in S3
  lambdafs.cluster._backup_set:
    state: closed
    store: "{{ __backup_source_store }}"
  when: _backup_source is defined
