---
# Applies a point of the axis to HopsFS. Runs on its driver
- name: Reconfigure HopsFS's clients and NameNodes
  lambdafs.cluster.hadoop_config:
    path: "{{ __experiment_hopsfs_conf_dir }}/hdfs-site.xml"
    format: xml
    properties: >-
      {{ __experiment_size.properties | combine({'dfs.namenodes.rpc.addresses': __experiment_hopsfs_addresses | join(',')}) }}
  loop: "{{ __experiment_hopsfs_clients + groups['namenode_hopsfs'] }}"
  delegate_to: "{{ item }}"
  become: true

- name: Point the clients at a NameNode that remains
  lambdafs.cluster.hadoop_config:
    path: "{{ __experiment_hopsfs_conf_dir }}/core-site.xml"
    format: xml
    properties:
      fs.default.name: "hdfs://{{ __experiment_hopsfs_addresses | first }}"
  loop: "{{ __experiment_hopsfs_clients }}"
  delegate_to: "{{ item }}"
  become: true

# Also when nothing changed, so that every point starts with empty caches
- name: Restart HopsFS's NameNodes
  ansible.builtin.import_tasks: restart_hopsfs.yml
