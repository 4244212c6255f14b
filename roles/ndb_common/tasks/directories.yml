---
# After inspect.yml
- name: Check the NDB node's directories
  lambdafs.cluster._directories_check:
    directories: "{{ _ndb_common_directories + ([__ndb_common_parent] if _ndb_common_server.method == 'archive' else []) }}"
    user: "{{ ndb_common_user }}"
    group: "{{ ndb_common_group }}"
    unit_file: /etc/systemd/system/ndb-sql.service
    others: "{{ _zookeeper_directories.owned | default([]) }}"
  vars:
    __ndb_common_parent: {setting: ndb_common_archive_dir, path: "{{ ndb_common_archive_dir }}", kind: parent}
