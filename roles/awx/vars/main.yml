---
# The environment of the inventory sync. Newer AWX versions also set the last variable, to a path without the checkout
__awx_source_vars:
  AWS_REGION: "{{ __awx_plan.variables.lambdafs_region }}"
  LAMBDAFS_CLUSTER_NAME: "{{ __awx_plan.variables.lambdafs_cluster_name }}"
  LAMBDAFS_INVENTORY_PROJECT: "{{ __awx_plan.variables.lambdafs_project }}"
  ANSIBLE_COLLECTIONS_PATH: collections:~/.ansible/collections:/usr/share/ansible/collections

# The modules search all organizations for these objects, so they get ids
__awx_environment_id: "{{ __awx_environment.id | default(__awx_plan.environment_id) or omit }}"
__awx_credential_ids: >-
  {{ dict(__awx_credentials.results | map(attribute='item.purpose') | zip(__awx_credentials.results | map(attribute='id')))
     | combine(__awx_plan.credential_ids) }}

# Surveys prompt for the settings that change often
__awx_templates:
  - name: site
    description: Deploys or updates all tiers, then verifies them
    playbook: site.yml
    ask: [lambdafs_namenode_deployments, lambdafs_zookeeper_count, lambdafs_ndb_datanode_count]
  - name: provision
    description: Creates the network and the VMs
    playbook: site.yml
    tags: provision
    ask: [lambdafs_zookeeper_count, lambdafs_ndb_datanode_count, lambdafs_eks_invoker_count]
  - name: configure
    description: Configures the services on the VMs
    playbook: site.yml
    tags: configure
    ask: [lambdafs_namenode_deployments]
  - name: ndb
    description: Configures only the database
    playbook: site.yml
    tags: ndb
  - name: resize
    description: Scales the clients and HopsFS NameNodes without configuring them
    playbook: playbooks/scale.yml
    tags: scaling
    ask: &groups [lambdafs_client_count, lambdafs_hopsfs_client_count, lambdafs_hopsfs_namenode_count]
  - name: clients
    description: Configures new clients and HopsFS NameNodes
    playbook: playbooks/scale.yml
  - name: status
    description: Reports the resources and the health of the deployment
    playbook: playbooks/status.yml
  - name: verify
    description: Tests the file system and reports failures
    playbook: playbooks/verify.yml
  - name: benchmark
    description: Runs a benchmark on the driver and the clients
    playbook: playbooks/benchmark.yml
    ask: [benchmark_name, benchmark_system, benchmark_threads, benchmark_operations]
    required: [benchmark_name]
  - name: restart
    description: Performs a rolling restart of ZooKeeper and NDB
    playbook: playbooks/rolling_restart.yml
  - name: backup
    description: Takes an online backup of the database, the znodes, the settings and the secrets
    playbook: playbooks/backup.yml
    needs_backups: true
  - name: upgrade
    description: Upgrades ZooKeeper and NDB, after a backup, and OpenWhisk to the configured versions
    playbook: playbooks/upgrade.yml
    needs_backups: true
  - name: stop
    description: Stops the VMs and EKS nodes and keeps the data; the start workflow starts them again
    playbook: playbooks/stop.yml
  - name: start-vms
    description: Starts the VMs of a stopped deployment, as the first step of the start workflow
    playbook: playbooks/start.yml
    tags: provision
  - name: start-services
    description: Starts the services on running VMs and verifies them, as the second step of the start workflow
    playbook: playbooks/start.yml
  - name: teardown
    description: Deletes all AWS resources of the deployment
    playbook: playbooks/teardown.yml
    ask: [confirm_teardown, confirm_data_loss]
    required: [confirm_teardown]

# A job's inventory is fixed when it starts, so new VMs need an inventory sync before they can be configured
__awx_workflows:
  - name: deploy
    description: Creates the VMs, syncs the inventory and deploys on them
    jobs: [provision, site]
  - name: start
    description: Starts a stopped deployment
    jobs: [start-vms, start-services]
  - name: scale
    description: Scales and configures the clients and HopsFS NameNodes
    jobs: [resize, clients]
    ask: *groups

# The argument specs of the survey variables, by name
__awx_options: >-
  {{ __awx_settings_specs.settings.options
     | combine(__awx_benchmark_specs.main.options, {'confirm_teardown': {
         'description': 'Name of the deployment, ' ~ lambdafs_cluster_name ~ ', to confirm that it may be deleted.'},
       'confirm_data_loss': {'type': 'list', 'description': 'Your tables, unfetched results and uninspected hosts that may be '
         ~ 'deleted too, by the names that a rejected job has printed.'}}) }}
__awx_settings_specs: >-
  {{ (lookup('ansible.builtin.file', role_path ~ '/../settings/meta/argument_specs.yml') | from_yaml).argument_specs }}
__awx_benchmark_specs: >-
  {{ (lookup('ansible.builtin.file', role_path ~ '/../benchmark/meta/argument_specs.yml') | from_yaml).argument_specs }}
