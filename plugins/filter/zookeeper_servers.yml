---
DOCUMENTATION:
  name: zookeeper_servers
  version_added: 0.1.0
  short_description: Build the server list of a ZooKeeper ensemble from the inventory
  description:
    - Converts inventory host names to the list of servers that M(lambdafs.cluster.zookeeper_info) queries, with the ID
      and server line of each.
    - The server ID is derived from the host's C(lambdafs_index), not from its position in the list.
    - This filter is internal to the collection. Do not use it in your own playbooks.
  author:
    - lambdafs.cluster developers (@lambdafs)
  positional: hostvars
  options:
    _input:
      description: Inventory host names.
      type: list
      elements: str
      required: true
    hostvars:
      description: Variables of all hosts.
      type: dict
      required: true
    first_id:
      description: ID of the server whose index is 0.
      type: int
      default: 0
    ports:
      description: The ports C(client), C(quorum) and C(election).
      type: dict
      default: {client: 2181, quorum: 2888, election: 3888}

EXAMPLES: |
  - name: Show the ensemble
    ansible.builtin.debug:
      msg: "{{ groups['zookeeper'] | lambdafs.cluster.zookeeper_servers(hostvars) }}"

RETURN:
  _value:
    description: >-
      One dictionary per server, sorted by ID. C(id) is null and C(host) is empty if the inventory does not define them.
    type: list
    elements: dict
    sample:
      - name: zookeeper-0
        id: 0
        host: 10.0.8.233
        port: 2181
        line: server.0=10.0.8.233:2888:3888:participant;2181
