---
argument_specs:
  main:
    short_description: Back up and restore a deployment
    description:
      - Backs up the database with NDB's native backup, the ZooKeeper tree, and the settings and secrets, which are encrypted.
      - The playbooks backup.yml and restore.yml run each entry point of this role on the right hosts.
    author:
      - lambdafs.cluster developers (@lambdafs)
    version_added: 0.2.0
    options:
      backup_location:
        type: str
        default: ""
        description:
          - Directory on the control node that stores the backups, with one subdirectory per deployment.
          - Can also be an S3 location, C(s3://BUCKET) or C(s3://BUCKET/PREFIX).
          - If empty, the location that was last set for a backup from this control node, or else C(~/lambdafs-backups).
      backup_staging_dir:
        type: path
        default: /var/tmp/lambdafs-backups
        description: Directory on the control node for the small files of a new backup in S3. No table data passes through it.
      backup_cluster:
        type: str
        default: "{{ lambdafs_cluster_name }}"
        description:
          - Deployment whose backups are restored, listed or verified. It does not affect where new backups are written.
      backup_name:
        type: str
        default: ""
        description:
          - Name of the backup to take or restore. If empty, a new backup is named after the current time, and the newest
            backup is verified or restored. A restore then fails if that is a named or safety backup.
          - Named backups are kept until you delete them.
      backup_passphrase:
        type: str
        no_log: true
        default: "{{ lookup('ansible.builtin.env', 'LAMBDAFS_BACKUP_PASSPHRASE') }}"
        description:
          - Passphrase that encrypts the settings and secrets in the backup. Supply it through Ansible Vault or the environment,
            because other users can read the command line.
          - If empty, one is generated once and stored as backup_passphrase in C(lambdafs_state_dir).
      backup_keep:
        type: raw
        default: ""
        description:
          - Number of backups to retain; 0 retains all.
          - If empty, the number that was last set, which each backup records, but at least 7.
      backup_keep_days:
        type: int
        default: 0
        description: Retention period in days; 0 for no limit. The newest backup is always retained.
      backup_accept_collapse:
        type: bool
        default: false
        description:
          - Declares that the new backup is expected to have fewer than half the rows of earlier ones, as after a format.
          - Without it such a backup is kept, no older one is removed, and the run fails. Set it for one run.
      backup_before_restore:
        type: bool
        default: true
        description: Whether a restore first takes a safety backup of the data that it replaces.
      backup_checksums:
        type: bool
        default: true
        description:
          - Whether a backup reads all rows to compute checksums, against which a restore is verified. If false, only row counts
            are compared.
      backup_timeout:
        type: int
        default: 7200
        description: Seconds to wait for the data nodes to write a backup.
      backup_ndb_sql_socket:
        type: path
        default: /run/lambdafs-mysqld/mysqld.sock
        description: Socket of the SQL nodes.
      backup_confirm_restore:
        type: str
        default: "{{ confirm_restore | default('') }}"
        description:
          - Set this to the name of the deployment to confirm that a restore may replace its rows and znodes. Otherwise the
            restore fails instead of replacing them.
          - On the command line, use C(-e confirm_restore=<cluster name>).
