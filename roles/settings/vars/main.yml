---
# Paths on the control node. Tasks read these instead of the settings
__lambdafs_state_dir: "{{ lambdafs_state_dir | lambdafs.cluster._local_path }}"
__lambdafs_kubeconfig: "{{ lambdafs_kubeconfig | lambdafs.cluster._local_path }}"
__lambdafs_ssh_private_key_file: "{{ lambdafs_ssh_private_key_file | lambdafs.cluster._local_path }}"
__lambdafs_ssh_public_key_file: "{{ lambdafs_ssh_public_key_file | lambdafs.cluster._local_path }}"

# On the user's own machines, the role own_hosts gives each host __lambdafs_host, and replaces some of these with facts
__lambdafs_on_aws: "{{ lambdafs_cloud == 'aws' }}"
__lambdafs_hosts: "{{ groups['all'] }}"
__lambdafs_ssh_home: "{{ __lambdafs_host.home | default('/home/' ~ lambdafs_ssh_user) }}"
__lambdafs_ssh_group: "{{ __lambdafs_host.group | default(lambdafs_ssh_user) }}"
# Empty for all addresses, where a security group protects them
__lambdafs_listen_address: "{{ __lambdafs_host.address | default('') }}"
# Where the release, the software and unfinished operations are recorded: in the file, or else in the security group's tags
__lambdafs_records:
  file: "{{ '' if __lambdafs_on_aws else __lambdafs_state_dir ~ '/records.json' }}"
  group_name: "{{ lambdafs_security_group_name }}"
  cluster_name: "{{ lambdafs_cluster_name }}"
  project: "{{ lambdafs_project }}"
# The database of each file system in this run. The inventory, own_hosts or state sets __lambdafs_databases to their defaults
__lambdafs_run_databases: >-
  {{ {'lambdafs': lambdafs_ndb_database, 'hopsfs': lambdafs_hopsfs_database}
     | combine(hostvars.localhost.driver_vm_databases | default({})) }}
# The file systems whose database the user has set. hostvars has no defaults
__lambdafs_given_databases: >-
  {{ ['lambdafs'] * (hostvars.localhost.lambdafs_ndb_database is defined)
     + ['hopsfs'] * (hostvars.localhost.lambdafs_hopsfs_database is defined)
     + hostvars.localhost.driver_vm_databases | default({}) | list }}
# Whether λFS's NameNodes cache metadata. An experiment sets __lambdafs_measures_cache, because -e would override the setting
__lambdafs_namenode_cache: "{{ lambdafs_namenode_cache | bool or __lambdafs_measures_cache | default(false) }}"

# The clients and HopsFS NameNodes by group. A point of an experiment sets __lambdafs_scaled_sizes to use fewer
__lambdafs_scaled: "{{ groups | lambdafs.cluster._scaled_hosts(__lambdafs_scaled_sizes | default({})) }}"

__lambdafs_kubeconfig_problems: >-
  {{ __lambdafs_kubeconfig
     | lambdafs.cluster._kubeconfig_problems(__lambdafs_state_dir, lambdafs_region, lambdafs_eks_cluster_name) }}
# For roles that run without the collection's playbooks, which check this first
__lambdafs_blank_problems: "{{ query('lambdafs.cluster._blank_settings') }}"

# The defaults that depend on lambdafs_size
__lambdafs_sizes:
  paper:
    namenode_deployments: 20
    namenode_memory_mb: 20000
    namenode_millicpus: 3000
    hopsfs_handlers: 200
    zookeeper_instance_type: r5.4xlarge
    ndb_mgmd_instance_type: r5.4xlarge
    ndb_datanode_count: 4
    ndb_datanode_instance_type: r5.4xlarge
    ndb_datanode_data_volume_gib: 256
    ndb_sql_instance_type: r5.4xlarge
    driver_lambdafs_instance_type: r5.4xlarge
    driver_hopsfs_instance_type: r5.4xlarge
    client_instance_type: r5.4xlarge
    hopsfs_client_instance_type: r5.4xlarge
    hopsfs_namenode_instance_type: r5.4xlarge
    eks_core_count: 3
    eks_core_instance_type: r5.xlarge
    eks_invoker_count: 8
    eks_invoker_instance_type: r5.4xlarge
    eks_invoker_disk_gib: 128
  trial:
    namenode_deployments: 4
    namenode_memory_mb: 10000
    namenode_millicpus: 1000
    hopsfs_handlers: 32
    zookeeper_instance_type: t3.small
    ndb_mgmd_instance_type: m5.large
    ndb_datanode_count: 2
    ndb_datanode_instance_type: m5.large
    ndb_datanode_data_volume_gib: 32
    ndb_sql_instance_type: m5.large
    driver_lambdafs_instance_type: r5.large
    driver_hopsfs_instance_type: r5.large
    client_instance_type: m5.large
    hopsfs_client_instance_type: m5.large
    hopsfs_namenode_instance_type: m5.large
    eks_core_count: 2
    eks_core_instance_type: r5.large
    eks_invoker_count: 1
    eks_invoker_instance_type: r5.2xlarge
    eks_invoker_disk_gib: 64
# Preflight rejects an unknown size
__lambdafs_sized: "{{ __lambdafs_sizes[lambdafs_size] | default(__lambdafs_sizes.paper) }}"

# Without lambdafs_tags, new resources get the tags that the setting has given to the security group.
# The control node has listed it, also for a task that a VM delegates
__lambdafs_tags: "{{ __lambdafs_user_tags | combine({'Project': lambdafs_project, 'Cluster': lambdafs_cluster_name}) }}"
__lambdafs_user_tags: >-
  {{ __lambdafs_kept_tags if lambdafs_tags is none else lambdafs_tags | lambdafs.cluster._or_empty | lambdafs.cluster._as_dict }}
__lambdafs_kept_tags: >-
  {{ ((_state_release if _state_release is defined else hostvars.localhost._state_release).resources.security_groups
      | default(__lambdafs_listed.security_groups) | default([])
      | lambdafs.cluster._select_security_group(lambdafs_security_group_name, lambdafs_cluster_name)).tags
     | default({}) | lambdafs.cluster._kept_tags }}

# Most AWS tasks read these, and they are costly to compute. The role preflight therefore stores them as facts of localhost
__lambdafs_public_subnet_cidrs: "{{ __lambdafs_derived.public_subnet_cidrs }}"
__lambdafs_private_subnet_cidrs: "{{ __lambdafs_derived.private_subnet_cidrs }}"
__lambdafs_vm_tiers: "{{ __lambdafs_derived.vm_tiers }}"
__lambdafs_derived:
  public_subnet_cidrs: "{{ [] if __lambdafs_subnet_ids else lambdafs_public_subnet_cidrs | lambdafs.cluster._as_list }}"
  private_subnet_cidrs: "{{ [] if __lambdafs_subnet_ids else lambdafs_private_subnet_cidrs | lambdafs.cluster._as_list }}"
  vm_tiers: "{{ __lambdafs_tier_settings | lambdafs.cluster._vm_tiers(preflight_images | default({})) }}"

# In the user's subnets, the deployment has no network of its own. The role preflight describes them
__lambdafs_subnet_ids: "{{ lambdafs_subnet_ids | lambdafs.cluster._as_list or [] }}"
__lambdafs_user_subnets: "{{ _preflight_account.subnets | default([]) }}"
__lambdafs_nat_gateway: "{{ lambdafs_nat_gateway | bool and not __lambdafs_subnet_ids }}"

# IAM is global, so the path of a resource identifies its deployment and region
__lambdafs_iam_path: "/{{ lambdafs_project }}/{{ lambdafs_cluster_name }}/{{ lambdafs_region }}/"
# Name of the managed policy that limits the deployment's roles, if an administrator has created it below /PROJECT/
__lambdafs_role_boundary: "{{ lambdafs_eks_cluster_name }}-boundary"

# The public half of the VMs' key pair
__lambdafs_ssh_public_key: >-
  {{ lambdafs_ssh_public_key or lookup('ansible.builtin.file', __lambdafs_ssh_public_key_file) }}

# Keeps upgrades from restarting the services of all VMs at once
__lambdafs_needrestart:
  path: /etc/needrestart/conf.d/lambdafs.conf
  content: "{{ lookup('ansible.builtin.file', role_path ~ '/../settings/files/needrestart/lambdafs.conf', rstrip=false) }}"
  mode: "0644"

# The members of each tier: its inventory group without the hosts that the role members has added to the groups left_out
# and without_sql_node. Other playbooks have neither group, so every host counts. difference() would not keep the order
__lambdafs_left_out: "{{ groups['left_out'] | default([]) }}"
__lambdafs_zookeeper_staying: "{{ groups['zookeeper'] | default([]) | reject('in', __lambdafs_left_out) | list }}"
__lambdafs_zookeeper_leaving: "{{ groups['zookeeper'] | default([]) | select('in', __lambdafs_left_out) | list }}"
__lambdafs_ndb_managers: "{{ groups['ndb_mgmd'] | default([]) }}"
__lambdafs_ndb_mgmd_hosts: "{{ __lambdafs_ndb_managers | reject('in', __lambdafs_left_out) | list }}"
__lambdafs_ndb_datanode_hosts: "{{ groups['ndb_datanode'] | default([]) }}"
__lambdafs_ndb_datanode_endpoints: >-
  {{ __lambdafs_ndb_datanode_hosts | map('extract', hostvars, 'private_ip_address') | sort
     | map('regex_replace', '$', ':' ~ hostvars[__lambdafs_ndb_managers | first].ndb_mgmd_datanode_port | default(2202))
     if __lambdafs_ndb_managers | length > 0 else [] }}
__lambdafs_ndb_sql_vms: "{{ groups['ndb_sql'] | default([]) }}"
# SQL nodes run on the management servers' VMs unless they have their own
__lambdafs_without_sql_node: "{{ groups['without_sql_node'] | default([]) }}"
__lambdafs_ndb_sql_hosts: >-
  {{ __lambdafs_ndb_sql_vms | reject('in', __lambdafs_without_sql_node) | list
     or __lambdafs_ndb_managers | reject('in', __lambdafs_without_sql_node) | list }}
# The NDB binaries that a VM needs; none if it is being removed
__lambdafs_ndb_programs: >-
  {{ (['ndb_mgmd'] if inventory_hostname in __lambdafs_ndb_mgmd_hosts else [])
     + (['ndbmtd'] if inventory_hostname in __lambdafs_ndb_datanode_hosts else [])
     + (['mysqld'] if inventory_hostname in __lambdafs_ndb_sql_hosts else []) }}

# Whether EC2 started the VM within the last 15 minutes, so that it may still be booting
__lambdafs_may_be_booting: >-
  {{ ec2_launch_time | default('unknown') | string | replace(' ', 'T')
     > '%Y-%m-%dT%H:%M:%S' | strftime(now().timestamp() - 900, utc=true) }}

# The ansible_ssh_retries of tasks that are safe to repeat. At most six, which delay each task on an unreachable VM by a minute
__lambdafs_ssh_retries: "{{ [lambdafs_ssh_timeout | int // 10, 6] | min }}"

__lambdafs_login_commands: >-
  {{ groups | lambdafs.cluster._login_commands(__lambdafs_state_dir, __lambdafs_kubeconfig, lambdafs_openwhisk_namespace) }}

# Generated by site.yml unless the user sets a password
__lambdafs_ndb_password_file: "{{ __lambdafs_state_dir }}/ndb_password"
__lambdafs_ndb_password: >-
  {{ lambdafs_ndb_password or (lookup('ansible.builtin.file', __lambdafs_ndb_password_file)
                               if __lambdafs_ndb_password_file is file else '') }}

# Every use generates another password
__lambdafs_new_password: >-
  {{ lookup('ansible.builtin.password', '/dev/null', length=32, chars=['ascii_letters', 'digits']) }}

# Lists that may have been typed as text
__lambdafs_availability_zones: "{{ lambdafs_availability_zones | lambdafs.cluster._as_list }}"
__lambdafs_operator_cidrs: "{{ lambdafs_operator_cidrs | lambdafs.cluster._as_list }}"
__lambdafs_ndb_datanode_amis: "{{ lambdafs_ndb_datanode_amis | lambdafs.cluster._as_list }}"
__lambdafs_eks_endpoint_cidrs: >-
  {{ lambdafs_operator_cidrs | lambdafs.cluster._endpoint_ranges(lambdafs_eks_endpoint_cidrs) }}
__lambdafs_eks_logging: "{{ lambdafs_eks_logging | lambdafs.cluster._as_list }}"
__lambdafs_eks_admins: "{{ lambdafs_eks_admins | lambdafs.cluster._as_list }}"

__lambdafs_tier_settings: >-
  {{ dict(__lambdafs_tier_names
          | zip(query('ansible.builtin.vars', *__lambdafs_tier_names) | map('lambdafs.cluster._or_empty'))) }}
__lambdafs_tier_names: >-
  {{ query('ansible.builtin.varnames', '^lambdafs_.+_(count|instance_type|ami|ami_type|gib|private_ips|iops|throughput)$',
           '^create_.+_fs_client_vm$') }}

# The `aws` that came with the collection's requirements, else the one on PATH
__lambdafs_aws_beside: "{{ ansible_playbook_python | dirname }}/aws"
__lambdafs_aws: "{{ __lambdafs_aws_beside if __lambdafs_aws_beside is file else 'aws' }}"

# What the roles preflight, aws_compute and aws_network have listed in this run, and whether the network existed then
__lambdafs_listed: >-
  {{ [_preflight_account | default({}), _aws_compute_found | default({}), _aws_network_listed | default({})]
     | map(attribute='resources', default={}) | combine }}
__lambdafs_has_network: >-
  {{ (__lambdafs_private_subnet_cidrs + __lambdafs_public_subnet_cidrs)
     is subset(__lambdafs_listed.subnets | default([]) | map(attribute='cidr_block'))
     and __lambdafs_security_group | length > 0 }}
__lambdafs_security_group: >-
  {{ __lambdafs_listed.security_groups | default([])
     | lambdafs.cluster._select_security_group(lambdafs_security_group_name, lambdafs_cluster_name) }}
__lambdafs_offers_file: "{{ __lambdafs_state_dir }}/offers.json"

# What the IAM policies of this deployment depend on
__lambdafs_policy_settings:
  project: "{{ lambdafs_project }}"
  region: "{{ lambdafs_region }}"
  eks_cluster: "{{ lambdafs_eks_cluster_name }}"
  vpc_id: "{{ lambdafs_vpc_id | lambdafs.cluster._or_empty }}"
  subnet_ids: "{{ __lambdafs_subnet_ids }}"
# The deployment of this run
__lambdafs_deployment:
  cluster_name: "{{ lambdafs_cluster_name }}"
  project: "{{ lambdafs_project }}"
  region: "{{ lambdafs_region }}"
# Of the files that the deployment has recorded as its software
__lambdafs_software_checksums: "{{ (__lambdafs_software_tags | default({})).values() | map('split') | map('first') }}"
# Whether restore.yml takes the state directory from the user's own machines, and not from a backup
__lambdafs_recovers_state: >-
  {{ not __lambdafs_on_aws and ansible_run_tags | list == ['state'] and confirm_lost_state | default('') is truthy }}
