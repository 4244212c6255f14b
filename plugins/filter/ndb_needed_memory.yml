---
DOCUMENTATION:
  name: ndb_needed_memory
  version_added: 0.1.0
  short_description: Estimate the minimum memory that a data node needs
  description:
    - Estimates the memory of a data node from its parameters. Unset parameters count at their NDB defaults, because they
      are later sized to the VM's remaining memory.
    - This filter is internal to the collection. Do not use it in your own playbooks.
  author:
    - lambdafs.cluster developers (@lambdafs)
  positional: deployments
  options:
    _input:
      description: Data node parameters, by their NDB names. An empty value counts as unset.
      type: dict
      required: true
    deployments:
      description: Number of NameNode deployments.
      type: int
      required: true

EXAMPLES: |
  - name: Show the memory that a data node needs
    ansible.builtin.debug:
      msg: "{{ {'DataMemory': '8G'} | lambdafs.cluster.ndb_needed_memory(20) }} MiB"

RETURN:
  _value:
    description: The memory in MiB.
    type: int
