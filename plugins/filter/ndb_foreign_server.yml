---
DOCUMENTATION:
  name: ndb_foreign_server
  version_added: 0.2.0
  short_description: Report servers that conflict with an NDB node
  description:
    - Finds processes outside the node's systemd unit that listen on its port, or that are the same kind of server and
      have no port yet.
    - This filter is internal to the collection. Do not use it in your own playbooks.
  author:
    - lambdafs.cluster developers (@lambdafs)
  positional: unit, port
  options:
    _input:
      description: The C(processes) that M(lambdafs.cluster.ndb_server_info) returns.
      type: list
      elements: dict
      required: true
    unit:
      description: The systemd unit that runs the node.
      type: str
      choices: [ndb-mgmd.service, ndb-datanode.service, ndb-sql.service]
      required: true
    port:
      description: The node's TCP port; V(0) for a data node, which conflicts with any other data node on the VM.
      type: int
      default: 0

EXAMPLES: |
  - name: Print what conflicts with the SQL node
    ansible.builtin.debug:
      msg: "{{ server.processes | lambdafs.cluster.ndb_foreign_server('ndb-sql.service', 3306) }}"

RETURN:
  _value:
    description: What was found and how to stop it; empty if there is no conflict.
    type: str
