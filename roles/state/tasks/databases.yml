---
- name: Record the databases of the file systems
  lambdafs.cluster._deployment_databases:
    region: "{{ lambdafs_region }}"
    store: "{{ __lambdafs_records }}"
    databases: "{{ __lambdafs_run_databases }}"
