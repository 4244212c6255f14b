---
ndb_common_programs: "{{ __lambdafs_ndb_programs }}"
driver_vm_system: >-
  {{ 'lambdafs' if group_names | intersect(['driver_lambdafs', 'client_lambdafs']) | length > 0 else 'hopsfs' }}
