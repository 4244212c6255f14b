---
# Where backups are stored, and which one is read
backup_location: ""
backup_staging_dir: /var/tmp/lambdafs-backups
backup_cluster: "{{ lambdafs_cluster_name }}"
backup_name: ""

# Encrypts the settings and secrets
backup_passphrase: "{{ lookup('ansible.builtin.env', 'LAMBDAFS_BACKUP_PASSPHRASE') }}"

# Retention
backup_keep: ""
backup_keep_days: 0
backup_accept_collapse: false

# How NDB is backed up and restored
backup_checksums: true
backup_timeout: 7200
backup_ndb_sql_socket: /run/lambdafs-mysqld/mysqld.sock
backup_before_restore: true
backup_confirm_restore: "{{ confirm_restore | default('') }}"
