---
# The file systems' database user may not alter tables, so root does it on an SQL node
- name: Apply the schema changes that were deferred until a format
  ansible.builtin.include_role:
    name: lambdafs.cluster.ndb_sql
    tasks_from: before_format.yml
    apply:
      tags: [driver, configure]
  vars:
    _ndb_sql_host: "{{ __lambdafs_ndb_sql_hosts | first }}"
    _ndb_sql_formatted_database: "{{ driver_vm_database }}"

- name: Format the updated database
  ansible.builtin.import_tasks: hopsfs_format.yml
  vars:
    __file_system_may_update_schema: false
