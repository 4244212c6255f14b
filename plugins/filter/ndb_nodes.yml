---
DOCUMENTATION:
  name: ndb_nodes
  version_added: 0.1.0
  short_description: Build the node list of an NDB cluster from the inventory
  description:
    - Converts inventory host names to the node list that the NDB modules and roles accept.
    - The node ID is derived from the host's C(lambdafs_index), not from its position in the list. Management servers use
      IDs 1 and 2, data nodes 3 to 144, and SQL nodes 145 and up.
    - This filter is internal to the collection. Do not use it in your own playbooks.
  author:
    - lambdafs.cluster developers (@lambdafs)
  positional: hostvars
  options:
    _input:
      description: Lists of inventory host names under the keys V(mgmd), V(datanode) and V(sql).
      type: dict
      required: true
    hostvars:
      description: Variables of all hosts.
      type: dict
      required: true

EXAMPLES: |
  - name: Show the nodes
    ansible.builtin.debug:
      msg: >-
        {{ {'mgmd': groups['ndb_mgmd'], 'datanode': groups['ndb_datanode'], 'sql': groups['ndb_sql']}
           | lambdafs.cluster.ndb_nodes(hostvars) }}

RETURN:
  _value:
    description: >-
      One dictionary per node, sorted by ID. C(id) is null and C(host) is empty if the inventory does not define them.
    type: list
    elements: dict
    sample:
      - {name: ndb-datanode-0, id: 3, kind: datanode, host: 10.0.4.10}
