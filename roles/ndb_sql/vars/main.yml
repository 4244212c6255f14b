---
__ndb_sql_unit: /etc/systemd/system/ndb-sql.service
__ndb_sql_my_cnf: "{{ ndb_sql_conf_dir }}/my.cnf"
__ndb_sql_init_file: "{{ ndb_sql_conf_dir }}/init.sql"
__ndb_sql_files:
  - "{{ __lambdafs_needrestart }}"
  # First, since it shows that the my.cnf beside it is ours
  - path: "{{ __ndb_sql_init_file }}"
    content: "{{ lookup('ansible.builtin.template', 'init.sql.j2') }}"
    mode: "0644"
  - path: "{{ __ndb_sql_my_cnf }}"
    content: "{{ lookup('ansible.builtin.template', 'my.cnf.j2') }}"
    mode: "0644"
  - path: "{{ __ndb_sql_unit }}"
    content: "{{ lookup('ansible.builtin.template', 'ndb-sql.service.j2') }}"
    mode: "0644"
__ndb_sql_programs: [mysqld]
_ndb_sql_service: "{{ _ndb_common_server.units['ndb-sql.service'] }}"
# In check mode, a new host has no server to connect to
__ndb_sql_serves: "{{ not ansible_check_mode or _ndb_sql_service.running }}"

__ndb_sql_id: "{{ (_ndb_common_own | selectattr('kind', '==', 'sql') | first).id }}"
__ndb_sql_nodes: "{{ _ndb_common_nodes | selectattr('kind', '==', 'sql') }}"
__ndb_sql_play_ids: "{{ __ndb_sql_nodes | selectattr('name', 'in', ansible_play_hosts) | map(attribute='id') }}"
__ndb_sql_data_nodes: "{{ _ndb_common_nodes | selectattr('kind', '==', 'datanode') | length }}"
__ndb_sql_engine_query: SELECT SUPPORT FROM information_schema.ENGINES WHERE ENGINE = 'ndbcluster'
__ndb_sql_plan: >-
  {{ ansible_play_hosts
     | lambdafs.cluster._host_variables(hostvars, {'state': '_ndb_common_server', 'status': '__ndb_sql_running'})
     | lambdafs.cluster._ndb_sql_plan(__ndb_sql_data_nodes) }}
__ndb_sql_configure_steps:
  files: "{{ __ndb_sql_files | lambdafs.cluster.differing_files(_ndb_common_server.fingerprints) | length > 0 }}"
  apparmor: "{{ _ndb_common_server.apparmor_profiles.mysqld | length > 0 }}"
  data_dir: "{{ not _ndb_sql_service.running }}"
__ndb_sql_steps: "{{ __ndb_sql_plan.steps }}"

# A staging directory becomes the data directory when it is complete
__ndb_sql_staging: "{{ ndb_sql_data_dir | normpath | dirname }}/.{{ ndb_sql_data_dir | normpath | basename }}"

__ndb_sql_tls_settings: >-
  {{ {'ssl_ca': ndb_sql_tls_ca | lambdafs.cluster._or_empty,
      'ssl_cert': ndb_sql_tls_certificate | lambdafs.cluster._or_empty,
      'ssl_key': ndb_sql_tls_key | lambdafs.cluster._or_empty}
     | dict2items | selectattr('value') | items2dict }}
# What AppArmor must let the server use
__ndb_sql_paths: >-
  {{ {'configuration': ndb_sql_conf_dir, 'data': ndb_sql_data_dir | normpath | dirname, 'socket': ndb_sql_socket | dirname}
     | lambdafs.cluster._ndb_sql_paths(__ndb_sql_tls_settings, ndb_sql_extra_settings) }}
# The role depends on these, so ndb_sql_extra_settings must not override them
__ndb_sql_fixed_settings:
  user: "{{ ndb_common_user }}"
  basedir: "{{ _ndb_common_server.base_dir }}"
  plugin_dir: "{{ _ndb_common_server.plugin_dir }}"
  datadir: "{{ ndb_sql_data_dir }}"
  socket: "{{ ndb_sql_socket }}"
  pid_file: "{{ ndb_sql_socket | dirname }}/mysqld.pid"
  port: "{{ ndb_sql_port }}"
  bind_address: "{{ ndb_sql_bind_address }}"
  loose_mysqlx: "OFF"
  secure_file_priv: "NULL"
  # Unix sockets count as secure
  require_secure_transport: "ON"
  # Lets the system user root log in through the socket
  plugin_load_add: auth_socket.so
  init_file: "{{ __ndb_sql_init_file }}"
  ndbcluster: "ON"
  ndb_connectstring: "{{ _ndb_common_connectstring }}"
  ndb_nodeid: "{{ __ndb_sql_id }}"
  server_id: "{{ __ndb_sql_id }}"
__ndb_sql_settings: >-
  {{ {'max_connections': ndb_sql_max_connections,
      'skip_name_resolve': 'ON',
      'disable_log_bin': 'ON',
      'ndb_wait_connected': 120,
      'ndb_wait_setup': 120}
     | combine(ndb_sql_extra_settings, __ndb_sql_tls_settings, __ndb_sql_fixed_settings) }}

_ndb_sql_databases: "{{ [ndb_sql_database] + ndb_sql_further_databases }}"

# The salt is specific to the account and the same on every run, so that the hash on the server can be compared
__ndb_sql_account_salt: "{{ ('lambdafs:' ~ lambdafs_cluster_name ~ ':' ~ ndb_sql_user) | hash('sha1') | truncate(20, true, '') }}"
# DROP: formatting a file system empties tables with TRUNCATE. ndbinfo: NameNodes query NDB's memory usage when they start.
# NDB_STORED_USER: shares the account among all SQL nodes. USAGE: MySQL reports it for every account
__ndb_sql_account_privileges: >-
  {{ {'*.*': 'USAGE,NDB_STORED_USER', 'ndbinfo.*': 'SELECT'}
     | combine(dict(_ndb_sql_databases | map('regex_replace', '$', '.*') | product(['SELECT,INSERT,UPDATE,DELETE,DROP']))) }}

__ndb_sql_schema_problems: "{{ __ndb_sql_schema | lambdafs.cluster._ndb_schema_problems }}"
