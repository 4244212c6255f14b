---
# Runs on HopsFS's driver. The properties replace those of the previous run
- name: Reconfigure HopsFS's clients and NameNodes
  lambdafs.cluster.hadoop_config:
    files:
      - path: "{{ __experiment_hopsfs_conf_dir }}/hdfs-site.xml"
        format: xml
        properties:
          dfs.namenodes.rpc.addresses: "{{ __experiment_hopsfs_addresses | join(',') }}"
      # The clients need a NameNode that remains
      - path: "{{ __experiment_hopsfs_conf_dir }}/core-site.xml"
        format: xml
        properties: >-
          {{ {'fs.default.name': 'hdfs://' ~ __experiment_hopsfs_addresses | first}
             if item in __experiment_hopsfs_clients else {} }}
    temporary_properties: "{{ __experiment_run.properties }}"
  loop: "{{ __experiment_hopsfs_clients + groups['namenode_hopsfs'] }}"
  delegate_to: "{{ item }}"
  become: true
