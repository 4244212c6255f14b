---
DOCUMENTATION:
  name: vm_known_hosts
  short_description: Convert a known_hosts file from instance IDs to addresses
  version_added: 0.1.0
  author:
    - lambdafs.cluster developers (@lambdafs)
  description:
    - Converts a known_hosts file that is keyed by instance ID, as written by M(lambdafs.cluster.ec2_host_keys), to one
      that is keyed by address.
    - VMs need this form because they connect to each other by address.
    - This filter is internal to the collection. Do not use it in your own playbooks.
  positional: hosts
  options:
    _input:
      description: Content of the known_hosts file that is keyed by instance ID.
      type: str
      required: true
    hosts:
      description: C(id) and C(addresses) (a list) of each VM.
      type: list
      elements: dict
      required: true

EXAMPLES: |
  - name: Show the known_hosts entry of one VM
    ansible.builtin.debug:
      msg: >-
        {{ lookup('ansible.builtin.file', lambdafs_state_dir ~ '/known_hosts')
           | lambdafs.cluster.vm_known_hosts([{'id': 'i-0a1b2c3d4e5f67890', 'addresses': ['10.0.1.7']}]) }}

RETURN:
  _value:
    description: Content of a known_hosts file. VMs without a known key are omitted.
    type: str
