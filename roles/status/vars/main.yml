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

# The first of the VMs that have been reached so far
__status_query_host: >-
  {{ ansible_play_hosts | map('extract', hostvars) | selectattr('_zookeeper_plan.server', 'defined')
     | map(attribute='inventory_hostname') | first | default('') }}
__status_ndb_serves: >-
  {{ not (_ndb_sql_plan.unreachable | default(false))
     and _ndb_sql_plan.service.running | default(false) }}

# The input of the plan. Python reads `aws` and `own_problems` only where they apply
__status_findings:
  deployment: "{{ __lambdafs_deployment }}"
  resources: "{{ __status_resources }}"
  host_facts: {zookeeper: __status_zookeeper_answer, ndb: __status_ndb_answer, build: _driver_vm_build, disks: __status_vm_check}
  openwhisk: "{{ __status_openwhisk_answer | default({}) }}"
  certificate: "{{ _eks_openwhisk_certificate_info | default({}) }}"
  jars: "{{ _eks_openwhisk_jars | default({}) }}"
  login: "{{ __lambdafs_login_commands }}"
  unfinished: "{{ _state_unfinished.operations | default([]) }}"
  on_aws: "{{ __lambdafs_on_aws }}"
  aws:
    prices: "{{ aws_prices_found }}"
    deadline: "{{ __status_deadline }}"
    tiers: "{{ __lambdafs_vm_tiers }}"
    inventory_sources: "{{ ansible_inventory_sources }}"
  own_problems: "{{ _own_hosts_plan.unreachable_hosts + _own_hosts_plan.problems + _own_hosts_firewall_drift | default([]) }}"
_status_report: "{{ __status_plan.report }}"

__status_text: >-
  {{ _status_report | to_nice_json(ensure_ascii=false) if status_format == 'json'
     else _status_report | lambdafs.cluster._status_page }}
__status_result_format: >-
  {{ lookup('ansible.builtin.config', 'result_format', plugin_type='callback', plugin_name='default') }}
__status_target: "{{ __status_path | realpath }}"
