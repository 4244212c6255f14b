---
DOCUMENTATION:
  name: aws_planned_costs
  version_added: 0.2.0
  short_description: Estimate the hourly cost of planned instances and services
  description:
    - Adds up the hourly AWS charges for the requested resources, per tier.
    - This filter is internal to the collection. Do not use it in your own playbooks.
  author:
    - lambdafs.cluster developers (@lambdafs)
  positional: region, prices
  options:
    _input:
      description:
        - One dictionary per tier, with its C(name). The optional keys are C(count), the number of instances;
          C(instance_type), C(volume_gib) and C(public_address), per instance; and the counts C(nat_gateways),
          C(eks_clusters), C(eks_extended_supports) (those of them in extended support) and C(load_balancers).
      type: list
      elements: dict
      required: true
    region:
      description: The AWS region.
      type: str
      required: true
  extends_documentation_fragment:
    - lambdafs.cluster.prices

EXAMPLES: |
  - name: Estimate the cost of three instances
    ansible.builtin.debug:
      msg: "{{ (tiers | lambdafs.cluster.aws_planned_costs('us-east-1')).per_hour }} dollars per hour"
    vars:
      tiers:
        - name: ZooKeeper
          count: 3
          instance_type: t3.small
          volume_gib: 32
          public_address: 1

RETURN:
  _value:
    description: The costs, in the format of P(lambdafs.cluster.aws_costs#filter).
    type: dict
