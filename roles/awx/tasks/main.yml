---
- name: Plan the objects in AWX
  lambdafs.cluster._awx_plan:
    organization: "{{ awx_organization }}"
    name: "{{ awx_name }}"
    project_url: "{{ awx_project_url | lambdafs.cluster._or_empty }}"
    image: "{{ awx_execution_environment | lambdafs.cluster._or_empty }}"
    access_key: "{{ awx_aws_access_key | lambdafs.cluster._or_empty }}"
    secret_key: "{{ awx_aws_secret_key | lambdafs.cluster._or_empty }}"
    private_file: "{{ __lambdafs_ssh_private_key_file }}"
    public_file: "{{ __lambdafs_ssh_public_key_file }}"
    overrides: "{{ awx_settings | default({}, true) }}"
    named_credentials:
      aws: "{{ awx_aws_credential | lambdafs.cluster._or_empty }}"
      machine: "{{ awx_machine_credential | lambdafs.cluster._or_empty }}"
      project: "{{ awx_project_credential | lambdafs.cluster._or_empty }}"
    schedules:
      verify: "{{ awx_nightly_verify | lambdafs.cluster._or_empty }}"
      backup: "{{ awx_nightly_backup | lambdafs.cluster._or_empty }}"
    templates: "{{ __awx_templates }}"
  register: __awx_plan
  no_log: true

- name: Check the settings, the credentials and the permissions in AWX
  ansible.builtin.assert:
    that: __awx_plan.problems | length == 0
    fail_msg: "{{ __awx_plan.problems | join('\n') }}"
    quiet: true

# The modules fail in check mode if an object that they refer to does not exist
- name: List the missing objects in check mode
  when: ansible_check_mode and __awx_plan.missing | length > 0
  block:
    - name: Report the objects that would be created
      ansible.builtin.debug:
        msg: Would create {{ __awx_plan.missing | join(', ') }}, and create or update the objects that use them
      changed_when: true

    - name: End the role
      ansible.builtin.meta: end_role

- name: Create the organization, credentials, project and inventory
  ansible.builtin.import_tasks: deployment.yml

- name: Create the job templates
  awx.awx.job_template:
    name: "{{ awx_name }} {{ item.name }}"
    description: "{{ item.description }}"
    organization: "{{ awx_organization }}"
    project: "{{ awx_name }}"
    inventory: "{{ __awx_inventory.id }}"
    execution_environment: "{{ __awx_environment_id }}"
    playbook: "{{ item.playbook }}"
    job_tags: "{{ item.tags | default('') }}"
    credentials: "{{ __awx_credential_ids | dict2items | rejectattr('key', 'eq', 'project') | map(attribute='value') }}"
    become_enabled: false
    allow_simultaneous: false
    ask_variables_on_launch: true
    ask_tags_on_launch: true
    ask_limit_on_launch: true
    ask_job_type_on_launch: true
    survey_enabled: "{{ item.ask is defined }}"
    # AWX rejects a survey without questions
    survey_spec: >-
      {{ (item.ask | lambdafs.cluster._awx_survey(__awx_options, item.required | default([])))
         if item.ask is defined else omit }}
  loop: "{{ __awx_plan.templates }}"
  loop_control:
    label: "{{ item.name }}"

- name: Create the workflows, with an inventory sync between their two jobs
  awx.awx.workflow_job_template:
    name: "{{ awx_name }} {{ item.name }}"
    description: "{{ item.description }}"
    organization: "{{ awx_organization }}"
    inventory: "{{ __awx_inventory.id }}"
    ask_variables_on_launch: true
    survey_enabled: "{{ item.ask is defined }}"
    survey_spec: "{{ (item.ask | lambdafs.cluster._awx_survey(__awx_options)) if item.ask is defined else omit }}"
    workflow_nodes:
      - identifier: first
        unified_job_template:
          name: "{{ awx_name }} {{ item.jobs[0] }}"
          type: job_template
          organization: {name: "{{ awx_organization }}"}
        related: {success_nodes: [{identifier: sync}]}
      - identifier: sync
        unified_job_template:
          name: "{{ awx_name }} VMs"
          type: inventory_source
          inventory: {name: "{{ awx_name }}", organization: {name: "{{ awx_organization }}"}}
        related: {success_nodes: [{identifier: second}]}
      - identifier: second
        unified_job_template:
          name: "{{ awx_name }} {{ item.jobs[1] }}"
          type: job_template
          organization: {name: "{{ awx_organization }}"}
  loop: "{{ __awx_workflows }}"
  loop_control:
    label: "{{ item.name }}"

- name: Create the schedules
  awx.awx.schedule:
    name: "{{ awx_name }} {{ item.key }}"
    unified_job_template: "{{ awx_name }} {{ item.key }}"
    organization: "{{ awx_organization }}"
    rrule: "{{ item.value }}"
  loop: "{{ __awx_plan.schedules | dict2items }}"
  loop_control:
    label: "{{ item.key }}"

- name: Delete the schedules whose setting was removed
  awx.awx.schedule:
    name: "{{ awx_name }} {{ item }}"
    unified_job_template: "{{ awx_name }} {{ item }}"
    organization: "{{ awx_organization }}"
    state: absent
  loop: "{{ __awx_plan.obsolete_schedules }}"

# Their backups would be deleted with the job
- name: Delete the job templates that need backups in S3
  awx.awx.job_template:
    name: "{{ awx_name }} {{ item }}"
    organization: "{{ awx_organization }}"
    state: absent
  loop: "{{ __awx_plan.obsolete_templates }}"
