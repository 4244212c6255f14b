---
DOCUMENTATION:
  name: ndb_problems
  version_added: 0.1.0
  short_description: Validate the node list of an NDB cluster
  description:
    - Reports unsupported node counts, missing or duplicate indexes and addresses, and management servers that share a
      host with a data node.
    - This filter is internal to the collection. Do not use it in your own playbooks.
  author:
    - lambdafs.cluster developers (@lambdafs)
  positional: replicas, shared_arbitrator
  options:
    _input:
      description: The result of P(lambdafs.cluster.ndb_nodes#filter).
      type: list
      elements: dict
      required: true
    replicas:
      description: Number of copies of each row (C(NoOfReplicas) in NDB).
      type: int
      required: true
    shared_arbitrator:
      description: Whether a management server may run on a data node's host.
      type: bool
      default: false

EXAMPLES: |
  - name: Check the nodes
    ansible.builtin.assert:
      that: nodes | lambdafs.cluster.ndb_problems(2) | length == 0
    vars:
      nodes: >-
        {{ {'mgmd': groups['ndb_mgmd'], 'datanode': groups['ndb_datanode'], 'sql': groups['ndb_sql']}
           | lambdafs.cluster.ndb_nodes(hostvars) }}

RETURN:
  _value:
    description: One message per problem. Empty if there are none.
    type: list
    elements: str
