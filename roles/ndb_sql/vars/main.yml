---
__ndb_sql_files:
  needrestart: "{{ __lambdafs_needrestart }}"
  init_sql: {template: init.sql.j2, path: "{{ ndb_sql_conf_dir }}/init.sql"} # first, since it marks my.cnf as ours
  my_cnf: {template: my.cnf.j2, path: "{{ ndb_sql_conf_dir }}/my.cnf"}
  unit: {template: ndb-sql.service.j2, path: /etc/systemd/system/ndb-sql.service}

# The keys of my.cnf. host_plan() in plugins/module_utils/ndb/sql_plan.py provides the computed values
__ndb_sql_my_cnf:
  general: # ndb_sql_extra_settings overrides these
    max_connections: {setting: ndb_sql_max_connections}
    skip_name_resolve: "ON"
    disable_log_bin: "ON"
    ndb_wait_connected: 120
    ndb_wait_setup: 120
  tls: # omitted if empty
    ssl_ca: {setting: ndb_sql_tls_ca}
    ssl_cert: {setting: ndb_sql_tls_certificate}
    ssl_key: {setting: ndb_sql_tls_key}
  fixed: # the role depends on these, so it rejects them in ndb_sql_extra_settings
    user: {setting: ndb_common_user}
    basedir: {computed: base_dir}
    plugin_dir: {computed: plugin_dir}
    datadir: {computed: sql_data_dir} # ndb_sql_data_dir, or a subdirectory if that is a link
    socket: {setting: ndb_sql_socket}
    pid_file: {computed: pid_file}
    port: {setting: ndb_sql_port}
    bind_address: {setting: ndb_sql_bind_address}
    loose_mysqlx: "OFF"
    secure_file_priv: "NULL"
    require_secure_transport: "ON" # Unix sockets count as secure
    plugin_load_add: auth_socket.so # lets the system user root log in through the socket
    init_file: "{{ __ndb_sql_files.init_sql.path }}"
    ndbcluster: "ON"
    ndb_connectstring: {computed: connectstring}
    ndb_nodeid: {computed: node_id}
    server_id: {computed: node_id}

__ndb_sql_id: "{{ (_ndb_common_own | selectattr('kind', '==', 'sql') | first).id }}"
# The plan for all SQL nodes of the play
__ndb_sql_tier: >-
  {{ ansible_play_hosts | lambdafs.cluster._host_variables(hostvars, {'plan': '_ndb_sql_plan', 'status': '__ndb_sql_running'})
     | lambdafs.cluster._sql_tier_plan(__ndb_sql_data_nodes | default({})) }}
__ndb_sql_steps: "{{ __ndb_sql_tier.steps }}"

_ndb_sql_databases: "{{ [ndb_sql_database] + ndb_sql_further_databases }}"

# The salt is specific to the account and the same on every run, so that the hash on the server can be compared
__ndb_sql_account_salt: "{{ ('lambdafs:' ~ lambdafs_cluster_name ~ ':' ~ ndb_sql_user) | hash('sha1') | truncate(20, true, '') }}"
# DROP: formatting a file system empties tables with TRUNCATE. ndbinfo: NameNodes query NDB's memory usage when they start.
# NDB_STORED_USER: shares the account among all SQL nodes. USAGE: MySQL reports it for every account
__ndb_sql_account_privileges: >-
  {{ {'*.*': 'USAGE,NDB_STORED_USER', 'ndbinfo.*': 'SELECT'}
     | combine(dict(_ndb_sql_databases | map('regex_replace', '$', '.*') | product(['SELECT,INSERT,UPDATE,DELETE,DROP']))) }}
