---
# Needs no connection, so it can run before the instances exist
- name: Compute the memory that a data node needs
  ansible.builtin.set_fact:
    ndb_mgmd_needed_memory_mb: >-
      {{ __ndb_mgmd_parameters | combine(ndb_mgmd_extra_parameters)
         | lambdafs.cluster._needed_memory_mib(ndb_mgmd_deployments | int) }}
