---
# Paths on the control node. Tasks read these instead of the settings
__ndb_common_archive: "{{ ndb_common_archive | lambdafs.cluster._local_source(playbook_dir) }}"

# The cluster according to the inventory. It needs no facts, so --limit works
_ndb_common_nodes: >-
  {{ {'mgmd': ndb_common_mgmd_hosts, 'datanode': ndb_common_datanode_hosts, 'sql': ndb_common_sql_hosts}
     | lambdafs.cluster.ndb_nodes(hostvars) }}
_ndb_common_connectstring: >-
  {{ _ndb_common_nodes | selectattr('kind', '==', 'mgmd') | map(attribute='host')
     | map('regex_replace', '$', ':' ~ ndb_common_mgmd_port) | join(',') }}
_ndb_common_own: "{{ _ndb_common_nodes | selectattr('name', '==', inventory_hostname) }}"

__ndb_common_bin_dir: "{{ _ndb_common_server.bin_dir }}"

# In check mode, the user does not exist yet on a new host
_ndb_common_owner: >-
  {{ 'root' if ansible_check_mode and not _ndb_common_server.user_exists else ndb_common_user }}
_ndb_common_owner_group: >-
  {{ 'root' if ansible_check_mode and not _ndb_common_server.user_exists else ndb_common_group }}

# The archive unpacks into a directory of the same name
_ndb_common_archive_name: "{{ __ndb_common_archive | basename | regex_replace('\\.tar\\.gz$', '') }}"
__ndb_common_archive_home: "{{ ndb_common_archive_dir }}/{{ _ndb_common_archive_name }}"

__ndb_common_preferences: /etc/apt/preferences.d/lambdafs-ndb
__ndb_common_keyring: /etc/apt/keyrings/mysql.asc
# GnuPG's record of a key that is neither expired nor revoked, followed by its fingerprint
__ndb_common_valid_key: "^pub:[^er]?:[^\\n]*\\nfpr:+{{ ndb_common_apt_key_fingerprint }}:"
# An expired key prevents APT from updating its cache
__ndb_common_key_is_valid: >-
  {{ _ndb_common_server.apt_key | length == 0
     or _ndb_common_server.apt_key is search(__ndb_common_valid_key, multiline=true) }}
# Only upgrade.yml replaces the packages of installed servers
__ndb_common_upgrading: "{{ __lambdafs_scope.playbook | default('') == 'upgrade' }}"
__ndb_common_host: "{{ _ndb_common_server }}"
__ndb_common_plan: >-
  {{ __ndb_common_host | lambdafs.cluster._ndb_package_plan(
       ndb_common_package_version | lambdafs.cluster._or_empty, __ndb_common_versions, __ndb_common_upgrading) }}
__ndb_common_versions: >-
  {{ (ndb_common_mgmd_hosts + ndb_common_datanode_hosts + ndb_common_sql_hosts) | map('extract', hostvars)
     | map(attribute='_ndb_common_server.package_version', default='') if __ndb_common_host.method == 'package' else [] }}
_ndb_common_package_version: "{{ __ndb_common_plan.version }}"
__ndb_common_is_pinned: "{{ _ndb_common_package_version in ['', _ndb_common_server.held_version] }}"
__ndb_common_suite_url: >-
  {{ ndb_common_apt_repository }}/{{ __ndb_common_host.distribution }}/dists/{{ __ndb_common_host.codename }}

# Whether there is nothing to install
_ndb_common_complete: >-
  {{ _ndb_common_server.missing | length == 0 and _ndb_common_server.missing_libraries | length == 0
     and _ndb_common_server.unfit | length == 0 and _ndb_common_server.user_exists and __ndb_common_key_is_valid
     and (_ndb_common_server.method != 'package' or __ndb_common_is_pinned and __ndb_common_plan.packages | length == 0)
     and ('mysqld' not in ndb_common_programs or _ndb_common_server.pymysql) }}

# Directory of the scripts that the units run, and the management client that they share
_ndb_common_library: /usr/local/lib/lambdafs
_ndb_common_client:
  path: "{{ _ndb_common_library }}/ndb_management.py"
  content: "{{ lookup('ansible.builtin.file', role_path ~ '/../../plugins/module_utils/ndb/management.py', rstrip=false) }}"
  mode: "0644"
