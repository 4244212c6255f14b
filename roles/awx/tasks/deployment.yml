---
- name: Create the AWX organization
  awx.awx.organization:
    name: "{{ awx_organization }}"

- name: Create the execution environment
  awx.awx.execution_environment:
    name: "{{ __awx_plan.environment }}"
    organization: "{{ awx_organization }}"
    image: "{{ awx_execution_environment | lambdafs.cluster._or_empty }}"
    pull: missing
  register: __awx_environment
  when: awx_execution_environment is truthy

- name: Create the credential types for secret settings
  awx.awx.credential_type:
    name: "{{ item.name }}"
    kind: cloud
    inputs: "{{ item.inputs }}"
    injectors: "{{ item.injectors }}"
  loop: "{{ __awx_plan.credential_types }}"
  loop_control:
    label: "{{ item.name }}"

- name: Create or update the credentials
  awx.awx.credential:
    name: "{{ item.name }}"
    description: "{{ item.description }}"
    organization: "{{ awx_organization }}"
    credential_type: "{{ item.type }}"
    inputs: "{{ item.inputs }}"
    update_secrets: false # they are sent when the description changes
  loop: "{{ __awx_plan.credentials }}"
  register: __awx_credentials
  no_log: true

# AWX rejects a job template unless its playbook is in the synced project
- name: Create and sync the AWX project
  awx.awx.project:
    name: "{{ awx_name }}"
    organization: "{{ awx_organization }}"
    scm_type: git
    scm_url: "{{ awx_project_url | lambdafs.cluster._or_empty }}"
    scm_branch: "{{ awx_project_branch }}"
    credential: "{{ __awx_credential_ids.project | default(omit) }}"
    scm_update_on_launch: true
    update_project: "{{ __awx_plan.syncs_project }}"
    wait: true

- name: Create the AWX inventory
  awx.awx.inventory:
    name: "{{ awx_name }}"
    organization: "{{ awx_organization }}"
    variables: "{{ __awx_plan.variables if __awx_plan.variables_differ else omit }}"
  register: __awx_inventory

# The source has no group_vars/all next to it. A sync would merge those over the variables, and never remove one
- name: Create the EC2 inventory source
  awx.awx.inventory_source:
    name: "{{ awx_name }} VMs"
    inventory: "{{ awx_name }}"
    organization: "{{ awx_organization }}"
    source: scm
    source_project: "{{ awx_name }}"
    source_path: inventory/awx/lambdafs.aws_ec2.yml
    source_vars: "{{ __awx_source_vars }}"
    credential: "{{ __awx_credential_ids.aws }}"
    execution_environment: "{{ __awx_environment_id }}"
    overwrite: true
    overwrite_vars: true
    update_on_launch: true
