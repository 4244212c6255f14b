---
DOCUMENTATION:
  name: benchmark_manifest
  version_added: 0.1.0
  short_description: Compose the manifest of a benchmark's results
  description:
    - Collects what is needed to repeat a benchmark, and removes entries whose names mark them as secrets.
  author:
    - lambdafs.cluster developers (@lambdafs)
  positional: hostvars
  options:
    _input:
      description: What was run, and how it ended. C(tiers) is a dictionary of the hosts of each tier.
      type: dict
      required: true
    hostvars:
      description: Variables of all hosts.
      type: dict
      required: true

EXAMPLES: |
  - name: Show the manifest
    ansible.builtin.debug:
      msg: >-
        {{ {'benchmark': 'write', 'tiers': {'zookeeper': groups['zookeeper']}}
           | lambdafs.cluster.benchmark_manifest(hostvars) }}

RETURN:
  _value:
    description: The manifest; C(tiers) has number, instance types and images of each tier.
    type: dict
