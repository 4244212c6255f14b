---
- name: Format and mount the data volume
  ansible.builtin.import_role:
    name: lambdafs.cluster.data_volume
    tasks_from: format.yml
  vars:
    _data_volume_disk: "{{ _ndb_datanode_plan.volume }}"

- name: Inspect the data on the mounted volume
  ansible.builtin.import_tasks: inspect_vm.yml
