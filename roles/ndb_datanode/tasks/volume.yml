---
- name: Format and mount the data volume
  ansible.builtin.import_role:
    name: lambdafs.cluster.settings
    tasks_from: volume.yml
  vars:
    _settings_volume: >-
      {{ __ndb_datanode_mount | combine({'device': _ndb_common_server.data_node.device, 'label': __ndb_datanode_label}) }}

- name: Inspect the data on the mounted volume
  ansible.builtin.import_tasks: inspect_vm.yml
