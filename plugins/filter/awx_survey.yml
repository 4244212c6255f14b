---
DOCUMENTATION:
  name: awx_survey
  short_description: Build an AWX survey from argument specs
  version_added: 0.2.0
  author:
    - lambdafs.cluster developers (@lambdafs)
  description:
    - Each question takes its type, choices and description from the role's option. It has no default, so an unanswered
      question sets no variable.
    - This filter is internal to the collection. Do not use it in your own playbooks.
  positional: options, required
  options:
    _input:
      description: Names of the variables to prompt for, in question order.
      type: list
      elements: str
      required: true
    options:
      description: Argument specs by variable name.
      type: dict
      required: true
    required:
      description: Names of the variables that are required to launch the job.
      type: list
      elements: str
      default: []

EXAMPLES: |
  - name: Prompt for the number of clients
    awx.awx.job_template:
      name: scale
      survey_enabled: true
      survey_spec: "{{ ['lambdafs_client_count'] | lambdafs.cluster.awx_survey(options) }}"

RETURN:
  _value:
    description: The survey specification.
    type: dict
