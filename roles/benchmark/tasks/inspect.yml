---
- name: Compare the benchmark utility's files with the settings
  lambdafs.cluster.hadoop_config_info:
    files: "{{ [{'path': __benchmark_jar, 'state': 'file'}, {'path': __benchmark_key, 'state': 'file'}] + __benchmark_setup }}"
  register: __benchmark_compared
