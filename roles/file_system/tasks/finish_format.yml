---
- name: Update the schema of an earlier release, then format
  when: __file_system_format.schema_outdated | default(false)
  block:
    # The file systems' database user may not alter tables, so root does it on an SQL node
    - name: Apply the schema changes that were deferred until a format
      ansible.builtin.include_role:
        name: lambdafs.cluster.ndb_sql
        tasks_from: before_format.yml
      vars:
        _ndb_sql_host: "{{ __lambdafs_ndb_sql_hosts | first }}"
        _ndb_sql_formatted_database: "{{ driver_vm_database }}"

    - name: Format the updated database
      ansible.builtin.include_tasks: hopsfs_format.yml
      vars:
        __file_system_may_update_schema: false

# A confirmation is valid for one format, even if these tasks run again in the same run
- name: Record that this run formatted the file system # noqa: no-handler
  ansible.builtin.set_fact:
    _file_system_formatted: true
  when: __file_system_format is changed
