---
# Paths on the control node. Tasks read these instead of the settings
__deployment_metrics_dir: "{{ deployment_metrics_dir | lambdafs.cluster._local_path }}"

# The distribution runs the SQL exporter as this user for any database. The MySQL account has the same name
__deployment_metrics_account: postgres

__deployment_metrics_has_sql: "{{ inventory_hostname in __lambdafs_ndb_sql_hosts }}"

# The exporters of this VM, with their ports
__deployment_metrics_exporters: >-
  {{ {'prometheus-node-exporter': __deployment_metrics_jobs.vms.port}
     | combine({'prometheus-sql-exporter': __deployment_metrics_jobs.ndb.port} if __deployment_metrics_has_sql else {}) }}

# Prometheus scrape jobs, with their targets and ports
__deployment_metrics_jobs:
  vms:
    hosts: "{{ __lambdafs_hosts }}"
    port: 9100
  zookeeper:
    hosts: "{{ __lambdafs_zookeeper_staying | select('in', __lambdafs_hosts) }}"
    port: "{{ zookeeper_metrics_port | default(7000) }}"
  ndb:
    hosts: "{{ __lambdafs_ndb_sql_hosts }}"
    port: 9237
