---
- name: Create the AWX organization
  awx.awx.organization:
    name: "{{ awx_organization }}"

- name: Create the execution environment
  awx.awx.execution_environment:
    name: "{{ __awx_environment }}"
    organization: "{{ awx_organization }}"
    image: "{{ awx_execution_environment | lambdafs.cluster._or_empty }}"
    pull: missing
  when: awx_execution_environment is truthy

- name: Create the AWS credential
  awx.awx.credential:
    name: "{{ __awx_aws_credential }}"
    organization: "{{ awx_organization }}"
    credential_type: Amazon Web Services
    inputs:
      username: "{{ awx_aws_access_key | lambdafs.cluster._or_empty }}"
      password: "{{ awx_aws_secret_key | lambdafs.cluster._or_empty }}"
    update_secrets: false
  no_log: true
  when: awx_aws_credential is falsy

- name: Create the machine credential for the VMs
  awx.awx.credential:
    name: "{{ __awx_machine_credential }}"
    organization: "{{ awx_organization }}"
    credential_type: Machine
    inputs:
      username: "{{ lambdafs_ssh_user }}"
      ssh_key_data: "{{ lookup('ansible.builtin.file', __lambdafs_ssh_private_key_file, rstrip=false) }}"
    update_secrets: false
  no_log: true
  when: awx_machine_credential is falsy

- name: Create the credential type for the database password
  awx.awx.credential_type:
    name: "{{ awx_name }} database"
    kind: cloud
    inputs:
      fields:
        - {id: ndb_password, type: string, label: Password of the file systems' account, secret: true}
      required: [ndb_password]
    # AWX renders this template
    injectors: {extra_vars: {lambdafs_ndb_password: !unsafe "{{ ndb_password }}"}}
  when: lambdafs_ndb_password is truthy

- name: Create the database credential
  awx.awx.credential:
    name: "{{ awx_name }} database"
    organization: "{{ awx_organization }}"
    credential_type: "{{ awx_name }} database"
    inputs:
      ndb_password: "{{ lambdafs_ndb_password | lambdafs.cluster._or_empty }}"
    update_secrets: false
  no_log: true
  when: lambdafs_ndb_password is truthy

# AWX rejects a job template unless its playbook is in the synced project
- name: Create and sync the AWX project
  awx.awx.project:
    name: "{{ awx_name }}"
    organization: "{{ awx_organization }}"
    scm_type: git
    scm_url: "{{ awx_project_url | lambdafs.cluster._or_empty }}"
    scm_branch: "{{ awx_project_branch }}"
    credential: "{{ awx_project_credential | default(omit, true) }}"
    scm_update_on_launch: true
    wait: true

- name: Create the AWX inventory
  awx.awx.inventory:
    name: "{{ awx_name }}"
    organization: "{{ awx_organization }}"
    variables: "{{ __awx_settings }}"

- name: Create the EC2 inventory source
  awx.awx.inventory_source:
    name: "{{ awx_name }} VMs"
    inventory: "{{ awx_name }}"
    organization: "{{ awx_organization }}"
    source: scm
    source_project: "{{ awx_name }}"
    source_path: inventory/lambdafs.aws_ec2.yml
    source_vars: "{{ __awx_source_vars }}"
    credential: "{{ __awx_aws_credential }}"
    execution_environment: "{{ __awx_environment }}"
    overwrite: true
    overwrite_vars: true
    update_on_launch: true
