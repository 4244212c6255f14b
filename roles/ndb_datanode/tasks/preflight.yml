---
- name: Run the common NDB preflight checks
  ansible.builtin.import_role:
    name: lambdafs.cluster.ndb_common
    tasks_from: preflight.yml
  vars:
    ndb_common_programs: "{{ __ndb_datanode_programs }}"
    _ndb_common_units: "{{ __ndb_datanode_units }}"
    _ndb_common_files: "{{ __ndb_datanode_files }}"
    _ndb_common_data_node: "{{ __ndb_datanode_disk }}"

- name: Check that no unmanaged data node is running, and that the data volume is attached
  ansible.builtin.assert:
    that: __ndb_datanode_foreign | length == 0 and not _ndb_common_server.data_node.volume_missing
    fail_msg: "{{ inventory_hostname }}: {{ __ndb_datanode_foreign or __ndb_datanode_no_volume }}"
    quiet: true
  vars:
    __ndb_datanode_no_volume: >-
      found no disk with the label {{ __ndb_datanode_label }}, expected the data volume that /etc/fstab mounts at
      {{ ndb_common_datanode_data_dir }}: attach it again, or attach a blank one to copy the data from the node's peer
    __ndb_datanode_foreign: >-
      {{ _ndb_common_server.processes | lambdafs.cluster.ndb_foreign_server('ndb-datanode.service') }}

- name: Check the directories of the data node
  ansible.builtin.import_role:
    name: lambdafs.cluster.ndb_common
    tasks_from: directories.yml
  vars:
    _ndb_common_directories:
      - {setting: ndb_common_datanode_data_dir, path: "{{ ndb_common_datanode_data_dir }}", markers: ["ndb_[0-9]*"]}
  when: __ndb_datanode_files | lambdafs.cluster.differing_files(_ndb_common_server.fingerprints) | length > 0

- name: Validate ndb_datanode_stop_timeout
  ansible.builtin.assert:
    that: ndb_datanode_stop_timeout | int > 30
    fail_msg: >-
      ndb_datanode_stop_timeout is {{ ndb_datanode_stop_timeout }} s, expected more than 30: a stop may include a checkpoint
    quiet: true
  run_once: true
