---
hopsfs_namenode_hosts: "{{ groups['namenode_hopsfs'] | default([]) }}"
hopsfs_namenode_user: root
hopsfs_namenode_heap_mb: 0
hopsfs_namenode_jvm_options: []
hopsfs_namenode_open_files: 65536
hopsfs_namenode_start_timeout: 180
hopsfs_namenode_stop_timeout: 60

# The SQL nodes that are queried to check that the database is formatted
hopsfs_namenode_ndb_sql_hosts: "{{ __lambdafs_ndb_sql_hosts }}"
hopsfs_namenode_ndb_sql_socket: /run/lambdafs-mysqld/mysqld.sock
