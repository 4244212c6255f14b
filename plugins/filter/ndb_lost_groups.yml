---
DOCUMENTATION:
  name: ndb_lost_groups
  version_added: 0.1.0
  short_description: List the node groups of an NDB cluster that have lost their data
  description:
    - A node group has lost its data if it has been started before, none of its nodes is started now, and none has data on
      disk. Starting it would create an empty cluster or fail.
    - This filter is internal to the collection. Do not use it in your own playbooks.
  author:
    - lambdafs.cluster developers (@lambdafs)
  positional: replicas, present, started
  options:
    _input:
      description: IDs of the data nodes that have been started before.
      type: list
      elements: int
      required: true
    replicas:
      description: Number of data nodes per node group.
      type: int
      required: true
    present:
      description: Maps the ID of each inspected data node to whether it has data on disk.
      type: dict
      required: true
    started:
      description: IDs of the data nodes that are currently started.
      type: list
      elements: int
      required: true

EXAMPLES: |
  - name: Show the node groups that have lost their data
    ansible.builtin.debug:
      msg: "{{ [3, 4] | lambdafs.cluster.ndb_lost_groups(2, {3: false, 4: false}, []) }}"

RETURN:
  _value:
    description: The data node IDs of each lost node group.
    type: list
    elements: list
    sample: [[3, 4]]
