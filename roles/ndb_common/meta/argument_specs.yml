---
argument_specs:
  main:
    short_description: Shared settings and installation tasks of the NDB roles
    description: Derives the cluster's nodes from the inventory, and installs the NDB binaries.
    author:
      - lambdafs.cluster developers (@lambdafs)
    version_added: 0.1.0
    options:
      ndb_common_mgmd_hosts:
        type: list
        elements: str
        default: "{{ __lambdafs_ndb_mgmd_hosts }}"
        description: Inventory names of the hosts that run a management server. There must be 1 or 2.
      ndb_common_datanode_hosts:
        type: list
        elements: str
        default: "{{ __lambdafs_ndb_datanode_hosts }}"
        description: Inventory names of the hosts that run a data node.
      ndb_common_sql_hosts:
        type: list
        elements: str
        default: >-
          {{ __lambdafs_ndb_sql_hosts if __lambdafs_ndb_sql_vms or __lambdafs_without_sql_node else ndb_common_mgmd_hosts }}
        description: Inventory names of the hosts that run an SQL node.
      ndb_common_replicas:
        type: int
        description: Number of copies of each row, and so of data nodes in a node group. Defaults to C(lambdafs_ndb_replicas).
      ndb_common_mgmd_port:
        type: int
        default: 1186
        description: TCP port of the management servers.
      ndb_common_shared_arbitrator:
        type: bool
        default: false
        description: Whether a management server may share a host with a data node. Losing that host also loses the arbitrator.
      ndb_common_install_method:
        type: str
        choices: [auto, archive, package, preinstalled]
        default: auto
        description:
          - Whether to install an archive with the layout of Oracle's C(mysql-cluster-*) or packages from the MySQL APT
            repository, or to use preinstalled binaries.
          - V(auto) uses O(ndb_common_archive) if it is set, then preinstalled binaries if there are any, then the packages.
      ndb_common_programs:
        type: list
        elements: str
        default: []
        description:
          - Binaries that the host needs, out of V(ndb_mgmd), V(ndbmtd), V(mysqld) and V(mysql). Each NDB role sets its own.
      ndb_common_preinstalled_bin_dir:
        type: path
        default: /usr/local/bin
        description: Directory of preinstalled binaries that are not in C(bin) under O(ndb_common_preinstalled_base_dir).
      ndb_common_preinstalled_base_dir:
        type: path
        default: /usr/local/mysql
        description: Base directory of a preinstalled MySQL, which contains C(bin), C(lib) and C(share).
      ndb_common_archive:
        type: str
        default: ''
        description: URL of C(mysql-cluster-VERSION-PLATFORM.tar.xz) or C(.tar.gz), or its path on the control node.
      ndb_common_archive_checksum:
        type: str
        default: ''
        description: SHA-256 checksum of the archive.
      ndb_common_archive_dir:
        type: path
        default: /opt
        description: Directory into which the archive is unpacked. Each version gets its own subdirectory.
      ndb_common_package_version:
        type: str
        default: ""
        description:
          - Version of the MySQL packages, such as V(8.4.7). A new cluster gets it, and C(upgrade.yml) upgrades to it.
          - If empty, a host keeps its installed version, and a new host gets the cluster's version.
      ndb_common_upgrade:
        type: bool
        default: false
        description:
          - Whether the NDB roles may upgrade an existing cluster in your own playbook. Take a backup first, because NDB cannot be
            downgraded. Of the collection's playbooks, only C(upgrade.yml) upgrades NDB, whatever this setting is.
      ndb_common_apt_repository:
        type: str
        default: https://repo.mysql.com/apt
        description: Base URL of the MySQL APT repositories, without the distribution.
      ndb_common_apt_component:
        type: str
        default: mysql-cluster-8.4-lts
        description: Repository component, which selects a release series of MySQL Cluster.
      ndb_common_apt_key:
        type: str
        default: https://repo.mysql.com/RPM-GPG-KEY-mysql-2025
        description:
          - URL of the repository's signing key, which is needed only to install packages.
          - The default expires on 2027-10-23. An expired C(RPM-GPG-KEY-mysql-YEAR) is replaced by its renewal of a later year.
      ndb_common_apt_key_fingerprint:
        type: str
        default: BCA43417C3B485DD128EC6D4B7B3B788A8D3785C
        description: Required fingerprint of the signing key, as 40 hexadecimal digits.
      ndb_common_restart_asked:
        type: int
        default: 0
        description:
          - When a rolling restart was requested, in seconds since the epoch on the control node; 0 for no restart.
          - Nodes that were started before that time are restarted.
      ndb_common_user:
        type: str
        default: mysql
        description: User that the NDB processes run as.
      ndb_common_group:
        type: str
        default: mysql
        description: Group that the NDB processes run as.
      ndb_common_datanode_data_dir:
        type: path
        default: /data/ndb
        description: The C(DataDir) of every data node.
