---
- name: Choose the backup and check that it is complete
  lambdafs.cluster.backup_info:
    query: open
    store: "{{ __backup_source_store }}"
    name: "{{ backup_name | lambdafs.cluster._or_empty }}"
    data_nodes: "{{ __backup_data_nodes }}"
  register: _backup_source

- name: Report the time and the rows of the backup
  ansible.builtin.debug:
    msg: "{{ _backup_source.summary }}"
