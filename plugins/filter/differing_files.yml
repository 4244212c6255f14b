---
DOCUMENTATION:
  name: differing_files
  version_added: 0.2.0
  short_description: List the files on a VM that differ from their desired state
  positional: seen
  description:
    - Compares content, owner, group and mode on the control node, which saves a round trip to a VM whose files are up to
      date.
    - This filter is internal to the collection. Do not use it in your own playbooks.
  author:
    - lambdafs.cluster developers (@lambdafs)
  options:
    _input:
      description: The files, in the format of M(lambdafs.cluster.vm_files). The owner defaults to root.
      type: list
      elements: dict
      required: true
    seen:
      description: >-
        The C(fingerprints) returned by M(lambdafs.cluster.ndb_server_info) or M(lambdafs.cluster.zookeeper_server_info).
      type: dict
      required: true

EXAMPLES: |
  - name: Write the files if any of them differs
    lambdafs.cluster.vm_files:
      files: "{{ files }}"
    when: files | lambdafs.cluster.differing_files(server.fingerprints) | length > 0

RETURN:
  _value:
    description: Paths of the files that differ or have no fingerprint.
    type: list
    elements: str
