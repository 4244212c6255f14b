---
__status_kinds:
  - vpcs
  - subnets
  - internet_gateways
  - nat_gateways
  - elastic_ips
  - security_groups
  - instances
  - volumes
  - auto_scaling_groups
  - eks_clusters
  - eks_nodegroups
  - eks_addons
  - load_balancers
  - kubernetes_volumes
__status_resources: "{{ __status_rest.resources | default(__status_listed.resources) | default(__lambdafs_listed) }}"

__status_ssh_problem: >-
  {{
    'no SSH: ' ~ _zookeeper_plan.msg | regex_replace('^Task failed: ', '')
    if _zookeeper_plan.unreachable | default(false) else ''
  }}
# The first of the VMs that have been reached so far
__status_query_host: >-
  {{ ansible_play_hosts | map('extract', hostvars) | selectattr('_zookeeper_plan.server', 'defined')
     | map(attribute='inventory_hostname') | first | default('') }}
__status_zookeeper:
  name: "{{ inventory_hostname }}"
  problem: "{{ __status_problem | default(__status_ssh_problem) }}"
  servers: "{{ __status_ensemble.servers | default([]) }}"
  leader: "{{ __status_ensemble.leader | default('') }}"
  quorum: "{{ __status_ensemble.quorum | default(false) }}"
  wanted: "{{ __status_tree.wanted | default(0) }}"
  missing: "{{ __status_tree.created | default([]) }}"
  roots: "{{ zookeeper_deployments | int }}"
__status_ndb_serves: >-
  {{ not (_ndb_sql_plan.unreachable | default(false))
     and _ndb_sql_plan.service.running | default(false) }}
__status_ndb_view:
  name: "{{ inventory_hostname }}"
  problem: >-
    {{ __status_ndb_problem
       | default('no SSH: ' ~ _ndb_sql_plan.msg | regex_replace('^Task failed: ', '')
                 if _ndb_sql_plan.unreachable | default(false) else '') }}
  nodes: "{{ __status_ndb.nodes | default([]) }}"
  schema: >-
    {{ __status_schema | default({})
       | lambdafs.cluster._status_schema(__status_namespaces.results | default([]), __status_schema_settings) }}
__status_schema_settings:
  database: "{{ ndb_sql_database }}"
  deployments: "{{ ndb_sql_deployments | int }}"
  file_systems: {λFS: "{{ lambdafs_ndb_database }}", HopsFS: "{{ lambdafs_hopsfs_database }}"}
__status_ndb_answers: >-
  {{ groups['ndb_mgmd'] | default([]) | union(groups['ndb_sql'] | default([]))
     | lambdafs.cluster._status_answers(hostvars, '__status_ndb_answer') }}
__status_answers: "{{ groups['zookeeper'] | default([]) | lambdafs.cluster._status_answers(hostvars, '__status_answer') }}"
__status_openwhisk:
  problem: "{{ __status_openwhisk_problem | default('') }}"
  stopped: "{{ _eks_openwhisk_status_nodes.resources | default([none]) | length == 0 }}"
  release: >-
    {{ _eks_openwhisk_listed_releases.stdout | default('[]', true) | from_json | first | default({}) | dict2items
       | selectattr('key', 'in', __status_release_keys) | items2dict }}
  api_host: "{{ _eks_openwhisk_found_host | default('') }}"
  wanted: "{{ lambdafs_namenode_deployments }}"
  deployments: "{{ _eks_openwhisk_registered.deployments | default([]) }}"
  namenodes: "{{ _eks_openwhisk_namenodes.namenodes | default({}) }}"
  token_problem: "{{ _eks_openwhisk_namenodes.token_problem | default('') }}"
__status_certificates: >-
  {{ [{'what': "certificate of OpenWhisk's API", 'not_after': _eks_openwhisk_certificate_info.not_after}]
     if (_eks_openwhisk_certificate_info | default({})).not_after is defined else [] }}
__status_release_keys: [chart, name, namespace, revision, status]
__status_report: >-
  {{
    __status_resources
    | lambdafs.cluster._status_report(
        lambdafs_cluster_name, lambdafs_region, __status_answers, __status_ndb_answers,
        __status_openwhisk_answer | default({}), __status_hosts, __status_certificates)
    | combine(__status_of_cloud.extras,
              {'software': groups['all']
                 | lambdafs.cluster._build_report(hostvars, '_driver_vm_build', _eks_openwhisk_jars | default({})),
               'login': __lambdafs_login_commands,
               'unfinished': _state_unfinished.operations | default([])})
    | lambdafs.cluster._status_with_problems(__status_of_cloud.problems + __status_vm_problems)
  }}
__status_of_cloud: "{{ __status_clouds['aws' if __lambdafs_on_aws else 'none'] }}"
__status_clouds:
  aws:
    extras:
      costs: "{{ __status_resources | lambdafs.cluster._aws_costs(lambdafs_region, aws_prices_found) }}"
      deadline: "{{ __status_deadline.report | default({'state': 'unknown', 'text': __status_deadline.msg}) }}"
    problems: "{{ __status_differences }}"
  none:
    extras: {}
    problems: "{{ _own_hosts_plan.unreachable_hosts + _own_hosts_plan.problems + _own_hosts_firewall_drift | default([]) }}"
__status_vm_problems: >-
  {{ groups['all'] | map('extract', hostvars, ['__status_vm_check', 'problems']) | select('defined') | flatten }}
__status_types: >-
  {{ (__status_resources.instances | map(attribute='instance_type'))
     + (__status_resources.eks_nodegroups | map(attribute='instance_types') | flatten) }}
__status_hosts: >-
  {{ groups['all'] + (groups['all'] | map('extract', hostvars, 'instance_id') | select('defined')) }}
__status_problems: >-
  {{ __status_resources.instances
     | lambdafs.cluster._vm_problems(groups['all'], hostvars, __lambdafs_deployment, ansible_inventory_sources) }}
# The same problems, plus the VMs that the settings require but that do not exist
__status_differences: >-
  {{ __status_resources.instances
     | lambdafs.cluster._vm_problems(groups['all'], hostvars, __lambdafs_deployment, ansible_inventory_sources,
                                    __lambdafs_vm_tiers) }}
__status_text: >-
  {{
    __status_report | to_nice_json(ensure_ascii=false) if status_format == 'json'
    else __status_report | lambdafs.cluster._status_page
  }}
__status_result_format: >-
  {{ lookup('ansible.builtin.config', 'result_format', plugin_type='callback', plugin_name='default') }}
__status_target: "{{ __status_path | realpath }}"
_status_report: "{{ __status_report }}"
