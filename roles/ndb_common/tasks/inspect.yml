---
- name: Gather NDB host state
  lambdafs.cluster.ndb_server_info:
    method: "{{ ndb_common_install_method }}"
    programs: "{{ ndb_common_programs }}"
    preinstalled_bin_dir: "{{ ndb_common_preinstalled_bin_dir }}"
    preinstalled_base_dir: "{{ ndb_common_preinstalled_base_dir }}"
    archive_home: "{{ __ndb_common_archive_home if __ndb_common_archive | length > 0 else '' }}"
    user: "{{ ndb_common_user }}"
    keyring: "{{ __ndb_common_keyring }}"
    package_version: "{{ ndb_common_package_version | lambdafs.cluster._or_empty | string }}"
    upgrading: "{{ __ndb_common_upgrading }}"
    units: "{{ _ndb_common_units | default({}) }}"
    files: "{{ _ndb_common_files | default([]) | map(attribute='path') }}"
    data_node: "{{ _ndb_common_data_node | default(omit) }}"
    restart_asked_ago: "{{ now().timestamp() - ndb_common_restart_asked | int if ndb_common_restart_asked | int else 0 }}"
  register: _ndb_common_server
