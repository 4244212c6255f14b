---
- name: Prepare the data volume if it is not mounted
  ansible.builtin.include_tasks:
    file: volume.yml
    apply:
      tags: [ndb, configure]
  when: __ndb_datanode_lacks_volume

- name: Write the data node's systemd unit, scripts and data directory
  lambdafs.cluster.vm_files:
    files: "{{ __ndb_datanode_files }}"
  register: __ndb_datanode_unit_written
  when: __ndb_datanode_files | lambdafs.cluster.differing_files(_ndb_common_server.fingerprints) | length > 0
