---
# Registered by the entry point plan of the role eks_openwhisk, unless this run skipped OpenWhisk
__upgrade_openwhisk:
  releases: "{{ _eks_openwhisk_listed_releases | default({}) }}"
  release_values: "{{ _eks_openwhisk_release_values | default({}) }}"
  comparison: "{{ _eks_openwhisk_release | default({}) }}"
  git: "{{ _eks_openwhisk_git | default({}) }}"
__upgrade_zookeeper: >-
  {{ groups['zookeeper'] | default([])
     | lambdafs.cluster._host_variables(hostvars, {'state': '_zookeeper_plan.server', 'ensemble': '_zookeeper_live'}) }}
__upgrade_ndb: >-
  {{ (groups['ndb_mgmd'] | default([]) + groups['ndb_datanode'] | default([]) + groups['ndb_sql'] | default([]))
     | lambdafs.cluster._host_variables(hostvars, {'state': '_ndb_common_plan.server', 'cluster': '_ndb_sql_cluster'}) }}
__upgrade_plan: >-
  {{ __upgrade_zookeeper | lambdafs.cluster._upgrade_plan(
       __upgrade_ndb, __upgrade_openwhisk, ndb_common_package_version | default('', true),
       _state_unfinished.upgrading | default([])) }}

# Helm keeps its own record of an unfinished upgrade of OpenWhisk
__upgrade_tiers: >-
  {{ ['ndb', 'zookeeper'] if 'all' in __lambdafs_scope.tags else __lambdafs_scope.tags | intersect(['ndb', 'zookeeper']) }}
__upgrade_archive_names: >-
  {{ query('ansible.builtin.varnames',
           '^(' ~ __upgrade_tiers | join('|') ~ ')(_common)?_(archive(_checksum)?|package_version)$') }}
__upgrade_archives: >-
  {{ dict(__upgrade_archive_names
          | zip(query('ansible.builtin.vars', *__upgrade_archive_names) | map('lambdafs.cluster._or_empty')))
     | lambdafs.cluster._storable_settings }}
