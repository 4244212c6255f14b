---
# After configure.yml
- name: Store the files that the utility writes on the data volume
  ansible.builtin.include_role:
    name: lambdafs.cluster.data_volume
    tasks_from: mount.yml
  vars:
    _data_volume_directories: >-
      {{ {benchmark_dir ~ '/output': '', benchmark_dir ~ '/latencies': '', benchmark_dir ~ '/random_workload_data': ''} }}
  when: __benchmark_installed
