---
argument_specs:
  main:
    short_description: Deploy HopsFS NameNodes
    description:
      - Sets up the host as the role C(driver_vm) does for HopsFS, and runs one NameNode as C(hopsfs-namenode.service).
      - A configuration change causes a rolling restart.
      - The database must be formatted before the first start.
    author:
      - lambdafs.cluster developers (@lambdafs)
    version_added: 0.1.0
    options:
      hopsfs_namenode_hosts:
        type: list
        elements: str
        default: "{{ groups['namenode_hopsfs'] | default([]) }}"
        description:
          - Inventory names of the NameNode hosts.
      hopsfs_namenode_user:
        type: str
        default: root
        description:
          - User that the NameNode runs as, which is the file system's superuser. Upstream starts it with C(sudo).
      hopsfs_namenode_heap_mb:
        type: int
        default: 0
        description:
          - Maximum Java heap in MiB. V(0) uses half of the host's memory.
      hopsfs_namenode_jvm_options:
        type: list
        elements: str
        default: []
        description:
          - Additional JVM options.
      hopsfs_namenode_open_files:
        type: int
        default: 65536
        description:
          - Maximum number of files and connections that the NameNode may have open.
      hopsfs_namenode_start_timeout:
        type: int
        default: 180
        description:
          - Seconds to wait for the NameNode to accept connections on port 8020.
      hopsfs_namenode_stop_timeout:
        type: int
        default: 60
        description:
          - Seconds to wait for the NameNode to stop.
      hopsfs_namenode_ndb_sql_hosts:
        type: list
        elements: str
        default: "{{ __lambdafs_ndb_sql_hosts }}"
        description:
          - Inventory names of the NDB SQL nodes. The first is queried to check that the database is formatted.
          - Defaults to the group C(ndb_sql), or to the management servers if it is empty. The collection's playbooks exclude
            nodes beyond C(lambdafs_ndb_sql_count).
      hopsfs_namenode_ndb_sql_socket:
        type: path
        default: /run/lambdafs-mysqld/mysqld.sock
        description:
          - Unix socket of the SQL nodes.
