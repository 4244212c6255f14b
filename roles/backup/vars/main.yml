---
# Paths on the control node. Tasks read these instead of the settings
__backup_location: >-
  {{ backup_location | lambdafs.cluster._local_source or __backup_last_location or '~/lambdafs-backups' | expanduser }}
__backup_location_file: "{{ __lambdafs_state_dir }}/backup_location"
__backup_last_location: "{{ lookup('ansible.builtin.file', __backup_location_file) if __backup_location_file is file else '' }}"

# Backups are written under the deployment's own name; backup_cluster only selects what is read
__backup_own_store:
  location: "{{ __backup_location }}"
  cluster: "{{ lambdafs_cluster_name }}"
  staging_dir: "{{ backup_staging_dir | lambdafs.cluster._local_path }}"
  region: "{{ lambdafs_region }}"
  origin: "{{ _own_hosts_plan.origin | default(_state_deployment.origin) | default('') }}"
__backup_source_store: "{{ __backup_own_store | combine({'cluster': backup_cluster}) }}"

# On the user's own machines, the tiers that site.yml has not set up: by host, and of this host
__backup_down: "{{ _own_hosts_plan.down | default({}) }}"
__backup_down_tiers: "{{ __backup_down[inventory_hostname] | default([]) }}"

# What tasks/find_host.yml has recorded
__backup_zookeeper_servers: >-
  {{ __lambdafs_zookeeper_staying | map('extract', hostvars) | map(attribute='__backup_zookeeper_server', default='') | select }}
__backup_sql_nodes: >-
  {{ __lambdafs_ndb_sql_hosts | map('extract', hostvars) | map(attribute='__backup_sql_node', default='') | select }}
__backup_data_nodes: >-
  {{ __lambdafs_ndb_datanode_hosts | map('extract', hostvars) | map(attribute='__backup_data_node', default='') | select
     | sort(attribute='id') }}
__backup_zookeeper: "{{ __backup_zookeeper_servers | first | default({'host': 'localhost'}) }}"
__backup_sql: "{{ __backup_sql_nodes | first }}"
__backup_absent_hosts: >-
  {{ (__lambdafs_ndb_sql_hosts + __lambdafs_ndb_datanode_hosts)
     | reject('in', (__backup_sql_nodes + __backup_data_nodes) | map(attribute='host')) }}
# Whether the deployment has each tier. The settings count too, because stopped instances are not in the inventory
__backup_has_zookeeper: "{{ lambdafs_zookeeper_count | int + __lambdafs_zookeeper_staying | length > 0 }}"
__backup_has_ndb: "{{ lambdafs_ndb_datanode_count | int + __lambdafs_ndb_datanode_hosts | length > 0 }}"

# The file is named after the run, because a run in check mode takes no lock and can overlap another
__backup_znodes_file: /run/lambdafs-znodes-{{ __backup_run }}.gz
__backup_invoker: "{{ lambdafs_openwhisk_release }}-invoker"

# Settings and secrets
__backup_passphrase_file: "{{ __lambdafs_state_dir }}/backup_passphrase"
__backup_passphrase: >-
  {{ backup_passphrase or (lookup('ansible.builtin.file', __backup_passphrase_file)
                           if __backup_passphrase_file is file else '') }}
__backup_passphrase_hint: "The passphrase for its secrets is in {{ __backup_passphrase_file }}: keep a copy elsewhere."
__backup_passphrase_problem: >-
  No passphrase decrypts the secrets of {{ _backup_source.name }}, expected the one that it was written with in
  LAMBDAFS_BACKUP_PASSPHRASE, backup_passphrase or {{ __backup_passphrase_file }}.
__backup_drivers: >-
  {{ (groups['driver_lambdafs'] | default([]) + groups['driver_hopsfs'] | default([])) | reject('in', __backup_down) }}
# For each file of the state directory, whether it is in use; a secret that a setting supplies has no file
__backup_generated_secrets:
  backup_passphrase: "{{ backup_passphrase is falsy }}"
  ndb_password: "{{ __backup_has_ndb and lambdafs_ndb_password is falsy }}"
  vm_ssh_key: "{{ __backup_drivers | map('extract', hostvars) | selectattr('driver_vm_ssh_key', 'undefined') | length > 0 }}"
__backup_setting_prefixes: "{{ ['lambdafs'] + __backup_roles.files | map(attribute='path') | map('basename') }}"
__backup_setting_names: >-
  {{ hostvars['localhost'] | select('match', '(' ~ __backup_setting_prefixes | join('|') ~ ')_') | sort }}
__backup_settings: "{{ dict(__backup_setting_names | zip(query('ansible.builtin.vars', *__backup_setting_names))) }}"
__backup_state_names: >-
  {{ __backup_state_files.files | map(attribute='path') | map('relpath', __lambdafs_state_dir) | sort
     | lambdafs.cluster._shared_state | difference([__backup_passphrase_file | basename]) }}
__backup_state_contents: >-
  {{ dict(__backup_state.results | map(attribute='item')
          | zip(__backup_state.results | map(attribute='content') | map('b64decode'))) }}
__backup_missing_files: >-
  {{ (__backup_secrets or []) | map('regex_replace', '^', __lambdafs_state_dir ~ '/') | reject('exists') }}

# Restore and drill
__backup_is_drill: "{{ 'drill' in ansible_run_tags }}"
__backup_drill_prefix: drill_
__backup_restores_znodes: "{{ 'znodes.gz' in _backup_source.files and not __backup_is_drill }}"
__backup_target: "{{ __backup_targets.results[0] | default({'filled': [], 'restoring': false, 'note': ''}) }}"
# Whether the restore overwrites data. The tables of an interrupted restore count, because clients may have written to them
__backup_replaces_data: >-
  {{ __backup_target.filled | length > 0 or __backup_target.restoring or __backup_tree.overwritten | default([]) | length > 0 }}
__backup_needs_safety: >-
  {{ backup_before_restore | bool and not __backup_target.restoring
     and (__backup_target.filled + __backup_tree.overwritten | default([])) | length > 0 }}

# The state of the data, which selects the advice to print if the restore ends now
__backup_phase: >-
  {{ 'dropped' if __backup_target.restoring or _backup_is_dropped | default(false)
     else 'blocked' if __backup_is_blocked | default(false) else 'live' }}
# The variables that select the safety backup, of this run or of the interrupted one
__backup_rollback_hint: >-
  {{ {'backup_name': __backup_started.new.name, 'backup_location': __backup_location, 'backup_cluster': lambdafs_cluster_name}
     if __backup_encrypted.summary is defined
     else __backup_recorded if __backup_recorded.backup_name | default('') is match('before-restore-') else {} }}
__backup_recorded: "{{ __backup_target.note | default('{}', true) | from_json }}"
# The variables of the command that finishes this restore after an interruption. The restore's marker in NDB stores them
__backup_note: >-
  {{ __backup_rollback_hint
     or {'backup_name': _backup_source.name, 'backup_location': __backup_location, 'backup_cluster': backup_cluster} }}
__backup_command: >-
  {{ 'restore' | lambdafs.cluster._command_of_this_run(__backup_note | combine({'confirm_restore': lambdafs_cluster_name})) }}
# The advice for each phase. Each command is on its own line, so that Ansible does not wrap it
__backup_advice:
  live: The data was not changed and is in service.
  blocked: |-
    The data is unchanged. If the NameNodes stay blocked, unblock them with:
      {{ 'restore' | lambdafs.cluster._command_of_this_run({}) }} --tags namenodes
  dropped: |-
    The NameNodes stay blocked until a restore has finished.
    {{ 'To recover the data from before the restore' if __backup_rollback_hint else 'To finish the restore' }}, run:
      {{ __backup_command }}
