---
- name: Check that awx_project_url is set
  ansible.builtin.assert:
    that: awx_project_url is truthy
    fail_msg: >-
      awx_project_url is empty, expected the URL of the Git repository from which AWX gets the playbooks:
      -e awx_project_url=https://…
    quiet: true

- name: Create the organization, credentials, project and inventory
  ansible.builtin.import_tasks: deployment.yml

- name: Create the job templates
  awx.awx.job_template:
    name: "{{ awx_name }} {{ item.name }}"
    description: "{{ item.description }}"
    organization: "{{ awx_organization }}"
    project: "{{ awx_name }}"
    inventory: "{{ awx_name }}"
    execution_environment: "{{ __awx_environment }}"
    playbook: "{{ item.playbook }}"
    job_tags: "{{ item.tags | default('') }}"
    credentials: >-
      {{ [__awx_aws_credential, __awx_machine_credential]
         + ([awx_name ~ ' database'] if lambdafs_ndb_password is truthy else []) }}
    become_enabled: false
    allow_simultaneous: false
    ask_variables_on_launch: true
    ask_tags_on_launch: true
    ask_limit_on_launch: true
    ask_job_type_on_launch: true
    survey_enabled: "{{ item.ask is defined }}"
    # AWX rejects a survey without questions
    survey_spec: >-
      {{ (item.ask | lambdafs.cluster.awx_survey(__awx_options, item.required | default([])))
         if item.ask is defined else omit }}
  loop: "{{ __awx_templates }}"
  loop_control:
    label: "{{ item.name }}"
  when: item.wanted | default(true)

- name: Create the workflows, with an inventory sync between their two jobs
  awx.awx.workflow_job_template:
    name: "{{ awx_name }} {{ item.name }}"
    description: "{{ item.description }}"
    organization: "{{ awx_organization }}"
    inventory: "{{ awx_name }}"
    survey_enabled: "{{ item.ask is defined }}"
    survey_spec: "{{ (item.ask | lambdafs.cluster.awx_survey(__awx_options)) if item.ask is defined else omit }}"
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
    name: "{{ awx_name }} {{ item.name }}"
    unified_job_template: "{{ awx_name }} {{ item.name }}"
    organization: "{{ awx_organization }}"
    rrule: "{{ item.times }}"
  loop: "{{ __awx_schedules }}"
  loop_control:
    label: "{{ item.name }}"
  when: item.times | length > 0
