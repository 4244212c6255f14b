---
- name: Write the units, and what they need
  lambdafs.cluster.vm_files:
    files: "{{ __ndb_mgmd_files }}"
  register: __ndb_mgmd_written
  when: __ndb_mgmd_files | lambdafs.cluster.differing_files(__ndb_common_server.fingerprints) | length > 0

- name: Configure the cluster, unless it runs with this configuration
  ansible.builtin.include_tasks:
    file: config.yml
    apply:
      tags: [ndb, configure]
  vars:
    __ndb_mgmd_reload: false
  when: not __ndb_mgmd_steady

- name: Keep the configuration
  ansible.builtin.import_tasks: keep.yml
