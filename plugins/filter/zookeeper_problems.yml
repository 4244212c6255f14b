---
DOCUMENTATION:
  name: zookeeper_problems
  version_added: 0.1.0
  short_description: Validate the server list of a ZooKeeper ensemble
  description:
    - Reports unsupported ensemble sizes, and missing or duplicate indexes and addresses.
    - This filter is internal to the collection. Do not use it in your own playbooks.
  author:
    - lambdafs.cluster developers (@lambdafs)
  options:
    _input:
      description: The result of P(lambdafs.cluster.zookeeper_servers#filter).
      type: list
      elements: dict
      required: true

EXAMPLES: |
  - name: Check the ensemble
    ansible.builtin.assert:
      that: servers | lambdafs.cluster.zookeeper_problems | length == 0
    vars:
      servers: "{{ groups['zookeeper'] | lambdafs.cluster.zookeeper_servers(hostvars) }}"

RETURN:
  _value:
    description: One message per problem. Empty if there are none.
    type: list
    elements: str
