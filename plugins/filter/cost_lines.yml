---
DOCUMENTATION:
  name: cost_lines
  version_added: 0.2.0
  short_description: Format costs as text
  description:
    - Formats the result of P(lambdafs.cluster.aws_costs#filter) or P(lambdafs.cluster.aws_planned_costs#filter) as on the
      status page.
    - This filter is internal to the collection. Do not use it in your own playbooks.
  author:
    - lambdafs.cluster developers (@lambdafs)
  options:
    _input:
      description: The costs.
      type: dict
      required: true

EXAMPLES: |
  - name: Print the current cost of the deployment
    ansible.builtin.debug:
      msg: "{{ listed.resources | lambdafs.cluster.aws_costs('us-east-1') | lambdafs.cluster.cost_lines }}"

RETURN:
  _value:
    description: Lines of text, starting with the total.
    type: list
    elements: str
