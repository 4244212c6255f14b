---
DOCUMENTATION:
  name: status_page
  short_description: Render a status report as plain text
  version_added: 0.1.0
  author:
    - lambdafs.cluster developers (@lambdafs)
  description:
    - Renders a report from P(lambdafs.cluster.status_report#filter) for a terminal.
    - This filter is internal to the collection. Do not use it in your own playbooks.
  options:
    _input:
      description: The report.
      type: dict
      required: true

EXAMPLES: |
  - name: Print the status page
    ansible.builtin.debug:
      msg: "{{ report | lambdafs.cluster.status_page }}"

RETURN:
  _value:
    description: The page.
    type: str
