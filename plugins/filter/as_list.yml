---
DOCUMENTATION:
  name: as_list
  version_added: 0.2.0
  short_description: Parse a string as a list
  description:
    - Parses a JSON or YAML list in brackets, or items separated by commas, spaces or newlines, as passed by
      C(-e name=value) and AWX surveys. Input that is not a string is returned unchanged.
    - This filter is internal to the collection. Do not use it in your own playbooks.
  author:
    - lambdafs.cluster developers (@lambdafs)
  options:
    _input:
      description: A list, or a string that represents one.
      type: raw
      required: true

EXAMPLES: |
  - name: Show two networks
    ansible.builtin.debug:
      msg: "{{ '10.0.0.1/32, 10.0.0.5/32' | lambdafs.cluster.as_list }}"

RETURN:
  _value:
    description: The list.
    type: list
    elements: str
