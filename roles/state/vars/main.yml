---
# Parameter Store is regional, so the path needs no region
__state_path: "/{{ lambdafs_project }}/{{ lambdafs_cluster_name }}"

# Unfinished operations. The first of two checks directly follows preflight and release check, and reuses their listings
__state_known: >-
  {{ __lambdafs_listed | combine(_state_release.resources | default({}))
     if _state_checkpoint | default('') == 'first' or not __lambdafs_on_aws else {} }}
__state_unlisted_kinds: >-
  {{ (['instances', 'security_groups'] + ([] if _state_checkpoint is defined else ['auto_scaling_groups']))
     | difference(__state_known) }}
__state_resources: "{{ __state_known | combine(__state_listed.resources | default({})) }}"
__state_queries_ndb: "{{ __lambdafs_scope.playbook != 'status' or 'ndb' not in ansible_skip_tags }}"
__state_evidence:
  cluster_name: "{{ lambdafs_cluster_name }}"
  tags: "{{ __lambdafs_records | lambdafs.cluster._recorded_tags(__state_resources.security_groups | default([])) }}"
  instances: "{{ __state_resources.instances | default([]) }}"
  scaling_groups: "{{ __state_listed.resources.auto_scaling_groups | default([]) }}"
  tiers: "{{ __lambdafs_vm_tiers }}"
  answers: "{{ dict(__state_marks.results | map(attribute='item') | zip(__state_marks.results)) }}"
  state_dir: "{{ __lambdafs_state_dir }}"
  experiment_dir: "{{ experiment_dir | default(__lambdafs_state_dir ~ '/experiments') | lambdafs.cluster._local_path }}"
# Without the lock, an experiment may still be running. An experiment restarts the NameNodes anyway
__state_may_restart: >-
  {{ (state_lock | bool or __lambdafs_scope.playbook == 'experiment') and not ansible_check_mode
     and ansible_skip_tags | intersect(['driver', 'openwhisk']) | length == 0 and not _state_has_restarted | default(false) }}
__state_setting_names: >-
  {{ query('ansible.builtin.varnames', '^lambdafs_(namenode_deployments|.+_(count|instance_type))$',
           '^(zookeeper|ndb_common)_(archive(_checksum)?|package_version)$', '^(confirm_resize|experiment_file)$') }}
__state_settings: >-
  {{ dict(__state_setting_names
          | zip(query('ansible.builtin.vars', *__state_setting_names) | map('lambdafs.cluster._or_empty'))) }}
