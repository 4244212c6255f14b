---
DOCUMENTATION:
  name: ndb_restart_rounds
  version_added: 0.1.0
  short_description: Group the data nodes of an NDB cluster into rolling restart rounds
  description:
    - Each round contains at most one data node from each node group.
    - This filter is internal to the collection. Do not use it in your own playbooks.
  author:
    - lambdafs.cluster developers (@lambdafs)
  positional: groups
  options:
    _input:
      description: IDs of the data nodes that need a restart.
      type: list
      elements: int
      required: true
    groups:
      description: Node IDs by node group, as returned by M(lambdafs.cluster.ndb_cluster_info).
      type: dict
      required: true

EXAMPLES: |
  - name: Show the rounds
    ansible.builtin.debug:
      msg: "{{ [3, 4, 5, 6] | lambdafs.cluster.ndb_restart_rounds({'0': [3, 4], '1': [5, 6]}) }}"

RETURN:
  _value:
    description: The data node IDs of each round.
    type: list
    elements: list
    sample: [[3, 5], [4, 6]]
