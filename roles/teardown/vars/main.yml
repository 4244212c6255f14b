---
__teardown_location: "{{ _state_deployment.text }}"
__teardown_plan: "{{ __teardown_found | lambdafs.cluster._teardown_plan(_state_deployment, teardown_wait_timeout) }}"
__teardown_remaining_ids: >-
  {{ __teardown_remaining.resources.values() | flatten | map(attribute='id') | join(', ') }}
__teardown_has_instances: >-
  {{ ['instances', 'auto_scaling_groups', 'eks_nodegroups'] | map('extract', __teardown_remaining.resources) is any }}
__teardown_reasons: >-
  {{
    __teardown_removal.results | default([]) | map(attribute='left', default=[]) | flatten
    | map(attribute='text') | join('; ')
  }}
__teardown_result_format: >-
  {{ lookup('ansible.builtin.config', 'result_format', plugin_type='callback', plugin_name='default') }}
__teardown_databases: ["{{ lambdafs_ndb_database }}", "{{ lambdafs_hopsfs_database }}"]

# Variables for a teardown of the user's own machines
__teardown_reached: "{{ _own_hosts_plan.listing.instances | selectattr('state', '==', 'running') | map(attribute='name') }}"
__teardown_mark: "{{ _own_hosts_plan.marks[inventory_hostname] | default(_own_hosts_plan.mark.content) }}"
