---
# Paths on the control node. Tasks read these instead of the settings
__experiment_dir: "{{ experiment_dir | lambdafs.cluster._local_path }}"
__experiment_given: "{{ experiment_file | lambdafs.cluster._local_path }}"
__experiment_included: "{{ role_path }}/files/{{ experiment_file }}.yml"
__experiment_path: >-
  {{ __experiment_included if __experiment_given is not file and __experiment_included is file else __experiment_given }}

# Results of another deployment are not mixed with those of this one
__experiment_deployment: >-
  {{ __experiment_sizing | combine({'single_zone': true} if __lambdafs_on_aws and lambdafs_single_zone | bool else {}) }}
__experiment_sizing:
  namenodes: "{{ lambdafs_namenode_deployments | int }}"
  zookeeper: "{{ lambdafs_zookeeper_count }} {{ lambdafs_zookeeper_instance_type }}"
  ndb_datanode: "{{ lambdafs_ndb_datanode_count }} {{ lambdafs_ndb_datanode_instance_type }}"
  invoker: "{{ lambdafs_eks_invoker_count }} {{ lambdafs_eks_invoker_instance_type }}"
  hopsfs_namenode: "{{ lambdafs_hopsfs_namenode_instance_type }}"
  clients: "{{ lambdafs_client_instance_type }}, {{ lambdafs_hopsfs_client_instance_type }}"
  namenode_size: "{{ hostvars['localhost']._eks_openwhisk_capacity.namenode_size | default({}) }}"
  random_http_percent: "{{ lambdafs_random_http_percent | float }}"
  straggler_mitigation: "{{ lambdafs_straggler_mitigation | bool }}"
  hopsfs_handlers: "{{ lambdafs_hopsfs_handlers | int }}"
  # The control node's, because an axis changes the driver's
  tuning: "{{ lookup('lambdafs.cluster._redacted', value=__experiment_tuning) }}"
  scheduler: >-
    {{ hostvars['localhost'].eks_openwhisk_values.scheduler.enabled
       | default(hostvars['localhost'].eks_openwhisk_scheduler | default(false)) | bool }}
__experiment_tuning: >-
  {{ hostvars['localhost'] | lambdafs.cluster._deployment_tuning(hostvars['localhost']._eks_openwhisk_capacity | default({})) }}

# The file system whose VMs the system that is being measured runs on
__experiment_platforms: {lambdafs: lambdafs, hopsfs: hopsfs, hopsfs_cache: hopsfs}
__experiment_platform: "{{ __experiment_platforms[_experiment_system] }}"

# On a driver
__experiment_file: "{{ hostvars['localhost'].__experiment_file_check }}"
__experiment_workspace: "{{ __experiment_file.plan.workspaces[driver_vm_system] }}"
__experiment_client_files: >-
  {{ _driver_vm_facts | lambdafs.cluster._hadoop_files('client' if driver_vm_system == 'lambdafs' else 'hopsfs',
                                                        driver_vm_conf_dir, driver_vm_properties) }}
__experiment_namenodes:
  deployments: "{{ hostvars['localhost']._eks_openwhisk_jars.deployments | default([]) }}"
  images: "{{ __experiment_openwhisk.runtime_images | default([]) }}"
  files: >-
    {{ _driver_vm_facts | lambdafs.cluster._hadoop_files('namenode', __lambdafs_state_dir ~ '/namenode',
                                                          file_system_namenode_properties | default({})) }}
__experiment_folder: "{{ hostvars['localhost'].__experiment.folder }}"
__experiment_scratch_file: "{{ __experiment_folder }}/scratch-directories.txt"

# What inspect.yml has found on the drivers
__experiment_inspections: "{{ __experiment_drivers | map('extract', hostvars, '__experiment_inspection') | select('defined') }}"
__experiment_builds: "{{ __experiment_inspections | items2dict(key_name='platform', value_name='build') }}"
__experiment_versions: >-
  {{ {'collection': lookup('community.general.collection_version', 'lambdafs.cluster')}
     | combine(__experiment_inspections | map(attribute='versions')) }}
__experiment_peak: >-
  {{ __experiment.plan | lambdafs.cluster._peak_instances(__experiment_groups, __experiment_group_limits, _preflight_account) }}
__experiment_group_limits:
  client_lambdafs: "{{ lambdafs_client_max_count | int }}"
  client_hopsfs: "{{ lambdafs_hopsfs_client_max_count | int }}"
  namenode_hopsfs: "{{ lambdafs_hopsfs_namenode_max_count | int }}"

# The original sizes of the groups; the file outlives an interrupted experiment
__experiment_groups_file: "{{ __experiment_dir }}/groups.json"
# The same for other control nodes, as JSON
__experiment_recorded_groups: "{{ _state_unfinished.experiment.groups | default('') }}"
# Exists while OpenWhisk's release may have the settings of an experiment
__experiment_release_marker: "{{ __experiment_dir }}/openwhisk-changed"
__experiment_groups_found:
  client_lambdafs: "{{ __lambdafs_scaled.client_lambdafs | length }}"
  client_hopsfs: "{{ __lambdafs_scaled.client_hopsfs | length }}"
  namenode_hopsfs: "{{ __lambdafs_scaled.namenode_hopsfs | length }}"

# Prices, on AWS only
__experiment_clients:
  - name: lambdafs
    instance_type: "{{ lambdafs_client_instance_type }}"
    volume_gib: "{{ lambdafs_client_root_volume_gib }}"
    public_address: 1
    spot: "{{ lambdafs_spot | bool }}"
  - name: hopsfs
    instance_type: "{{ lambdafs_hopsfs_client_instance_type }}"
    volume_gib: "{{ lambdafs_hopsfs_client_root_volume_gib }}"
    public_address: 1
    spot: "{{ lambdafs_spot | bool }}"
  - name: hopsfs_namenode
    instance_type: "{{ lambdafs_hopsfs_namenode_instance_type }}"
    volume_gib: "{{ lambdafs_hopsfs_namenode_root_volume_gib }}"
    public_address: 1
    spot: "{{ lambdafs_spot | bool }}"
__experiment_client_costs: "{{ __experiment_clients | lambdafs.cluster._aws_planned_costs(lambdafs_region, aws_prices_found) }}"
__experiment_client_prices: "{{ __experiment_client_costs.tiers | items2dict(key_name='name', value_name='per_hour') }}"
__experiment_spot_note: >-
  {{ '. The cost of the added VMs is based on ' ~ __experiment_client_costs.source if lambdafs_spot | bool else '' }}
__experiment_hourly: >-
  {{ (__experiment_listed.resources | lambdafs.cluster._aws_costs(lambdafs_region, aws_prices_found)).per_hour }}

_experiment_wanted: "{{ __experiment.plan.systems | dict2items | selectattr('value.sizes') | map(attribute='key') }}"

# The files of the variants, and what the variant of __experiment_run changes for λFS
__experiment_variants: "{{ hostvars['localhost'].__experiment.variants }}"
__experiment_uploads: "{{ __experiment_variants.values() | map(attribute='uploads') | flatten | unique(attribute='path') }}"
__experiment_variant: "{{ __experiment_run | lambdafs.cluster._applied_variant(__experiment_variants) }}"
__experiment_deployed_software:
  hadoop_home: "{{ hostvars[inventory_hostname].benchmark_hadoop_home | default(driver_vm_hadoop_home) }}"
  benchmark_dir: "{{ hostvars[inventory_hostname].benchmark_dir | default(driver_vm_benchmark_dir) }}"

# One point, on the driver. The control node keeps the deployment's own values
__experiment_capacity: "{{ _eks_openwhisk_capacity | default(hostvars['localhost']._eks_openwhisk_capacity) | default({}) }}"
__experiment_sizes_wanted: >-
  {{ __experiment_size
     | lambdafs.cluster._experiment_group_sizes(_experiment_system, hostvars['localhost'].__experiment_groups) }}
__experiment_hopsfs_clients: "{{ [inventory_hostname] + groups['client_hopsfs'] | default([]) }}"
__experiment_hopsfs_addresses: >-
  {{ __lambdafs_scaled.namenode_hopsfs | map('extract', hostvars, 'private_ip_address') | sort
     | map('regex_replace', '$', ':' ~ __experiment_hopsfs_port) }}
__experiment_hopsfs_port: 8020
__experiment_hopsfs_conf_dir: "{{ hostvars[item]._driver_vm_plan.conf_dir }}"

# The clients and HopsFS NameNodes of the system that is being measured. Own machines have no instance IDs
__experiment_driver: "{{ groups['driver_' ~ __experiment_platform] | first }}"
__experiment_members: >-
  {{ __lambdafs_scaled['client_' ~ __experiment_platform]
     + (__lambdafs_scaled.namenode_hopsfs if __experiment_platform == 'hopsfs' else []) }}
__experiment_member_ids: "{{ __experiment_members | map('extract', hostvars, 'instance_id') if __lambdafs_on_aws else [] }}"
# After reconnect.yml
__experiment_vms: "{{ __experiment_current.resources | default({}) | lambdafs.cluster._compare_vms(__experiment_vm_ids) }}"
__experiment_remaining_hosts: >-
  {{ __experiment_members | zip(__experiment_member_ids) | selectattr('1', 'in', __experiment_vms.remaining) | map('first')
     if __lambdafs_on_aws else __experiment_members }}

# On a driver; the plan is a fact of the control node, which plans again before a series continues
__experiment_changes_release: "{{ __experiment_part.sizes[0].changes_release | default(false) }}"
__experiment_part: >-
  {{ (hostvars['localhost'].__experiment_replanned | default(hostvars['localhost'].__experiment)).plan
     .systems[_experiment_system] }}
__experiment_paths: >-
  {{ (__experiment_prepared | default(hostvars['localhost'].__experiment)).paths[_experiment_system]
     | combine({'scratch': __experiment_scratch_file}) }}
__experiment_drivers: "{{ groups['driver_lambdafs'] | default([]) + groups['driver_hopsfs'] | default([]) }}"
__experiment_problems: >-
  {{ __experiment_drivers | map('extract', hostvars, '__experiment_problem') | select('defined') | select }}
__experiment_result_format: >-
  {{ lookup('ansible.builtin.config', 'result_format', plugin_type='callback', plugin_name='default') }}
__experiment_no_figure: "{{ '; ' ~ __experiment_report.problem if __experiment_report.problem else '' }}"
