---
DOCUMENTATION:
  name: shared_state
  version_added: 0.2.0
  short_description: Select the files of a state directory that control nodes share
  description:
    - Omits the files that each control node regenerates from AWS, and its local results.
    - This filter is internal to the collection. Do not use it in your own playbooks.
  author:
    - lambdafs.cluster developers (@lambdafs)
  options:
    _input:
      description: Paths relative to the state directory.
      type: list
      elements: str
      required: true

EXAMPLES: |
  - name: Print the shared files
    ansible.builtin.debug:
      msg: "{{ ['ndb_password', 'known_hosts'] | lambdafs.cluster.shared_state }}" # ndb_password

RETURN:
  _value:
    description: The shared paths, in their original order.
    type: list
    elements: str
