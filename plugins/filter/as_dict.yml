---
DOCUMENTATION:
  name: as_dict
  version_added: 0.2.0
  short_description: Parse a string as a dictionary
  description:
    - Parses JSON, YAML, or C(key=value) pairs separated by commas or newlines, as passed by C(-e name=value) and AWX
      surveys. Input that is not a string is not parsed.
    - This filter is internal to the collection. Do not use it in your own playbooks.
  author:
    - lambdafs.cluster developers (@lambdafs)
  options:
    _input:
      description: A dictionary, or a string that represents one.
      type: raw
      required: true

EXAMPLES: |
  - name: Show two tags
    ansible.builtin.debug:
      msg: "{{ 'team=storage, cost=42' | lambdafs.cluster.as_dict }}"

RETURN:
  _value:
    description: The dictionary.
    type: dict
