---
DOCUMENTATION:
  name: status_html
  short_description: Render a status report as HTML
  version_added: 0.2.0
  author:
    - lambdafs.cluster developers (@lambdafs)
  description:
    - Renders a report from P(lambdafs.cluster.status_report#filter) as one self-contained HTML file.
    - This filter is internal to the collection. Do not use it in your own playbooks.
  positional: time
  options:
    _input:
      description: The report.
      type: dict
      required: true
    time:
      description: Time of the report, as it should appear on the page.
      type: str
      default: ""

EXAMPLES: |
  - name: Write the status page
    ansible.builtin.copy:
      content: "{{ report | lambdafs.cluster.status_html }}"
      dest: status.html
      mode: "0600"

RETURN:
  _value:
    description: The page.
    type: str
