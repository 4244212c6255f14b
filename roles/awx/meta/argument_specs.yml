---
argument_specs:
  main:
    short_description: Create the AWX objects for a deployment
    description:
      - Creates the organization, project, execution environment, credentials, inventory and inventory source, a job template
        for each operation, workflows, and nightly schedules for verification and backup.
      - Requires the C(awx.awx) collection. Its modules read the URL and the login from environment variables, such as
        C(CONTROLLER_HOST) and C(CONTROLLER_OAUTH_TOKEN).
    author:
      - lambdafs.cluster developers (@lambdafs)
    version_added: 0.2.0
    options:
      awx_organization:
        type: str
        default: lambdafs
        description: Organization that the objects belong to. It is created if it does not exist.
      awx_name:
        type: str
        default: "{{ lambdafs_cluster_name }}"
        description: Prefix of the object names.
      awx_project_url:
        type: str
        default: ""
        description: URL of the Git repository that contains this collection. Must be set.
      awx_project_branch:
        type: str
        default: main
        description: Branch, tag or commit of the repository.
      awx_project_credential:
        type: str
        default: ""
        description: Name of an AWX credential for the repository, if it requires one.
      awx_execution_environment:
        type: str
        default: ""
        description:
          - Image built from C(execution-environment.yml), including its registry. Must be set, unless an earlier run has
            set it or the organization has such an image as its default.
      awx_aws_credential:
        type: str
        default: ""
        description:
          - Name of an AWX credential for AWS. If empty, one is created from O(awx_aws_access_key) and O(awx_aws_secret_key).
      awx_aws_access_key:
        type: str
        default: "{{ lookup('ansible.builtin.env', 'AWS_ACCESS_KEY_ID') }}"
        description: Access key of the AWS credential that the role creates. It must not be temporary.
      awx_aws_secret_key:
        type: str
        no_log: true
        default: "{{ lookup('ansible.builtin.env', 'AWS_SECRET_ACCESS_KEY') }}"
        description: Secret key of the AWS credential that the role creates.
      awx_machine_credential:
        type: str
        default: ""
        description: Name of an AWX machine credential. If empty, one is created from C(lambdafs_ssh_private_key_file).
      awx_settings:
        type: dict
        default: {}
        description:
          - Settings that differ in jobs, such as C(lambdafs_operator_cidrs). Jobs get all others as C(site.yml) would.
          - They are stored unencrypted, in the variables of AWX's inventory.
      awx_nightly_verify:
        type: str
        default: DTSTART:20260101T020000Z RRULE:FREQ=DAILY;INTERVAL=1
        description: Schedule of the verification, as an AWX recurrence rule. If empty, there is none.
      awx_nightly_backup:
        type: str
        default: DTSTART:20260101T030000Z RRULE:FREQ=DAILY;INTERVAL=1
        description: Schedule of the backup job template, if any, as an AWX recurrence rule. If empty, there is none.
