---
DOCUMENTATION:
  name: aws_costs
  version_added: 0.2.0
  short_description: Compute the hourly cost of a deployment
  description:
    - Adds up the hourly AWS charges for the resources of a deployment, per tier. For a stopped instance, only its volumes
      are counted.
    - Data transfer through gateways and load balancers, logs and taxes are not included.
    - This filter is internal to the collection. Do not use it in your own playbooks.
  author:
    - lambdafs.cluster developers (@lambdafs)
  positional: region, prices
  options:
    _input:
      description:
        - The resources by kind, as returned by M(lambdafs.cluster.aws_deployment_info). Missing kinds count as empty.
        - The surcharge for extended support of EKS is included if they were listed with C(eks_support).
      type: dict
      required: true
    region:
      description: The AWS region.
      type: str
      required: true
  extends_documentation_fragment:
    - lambdafs.cluster.prices

EXAMPLES: |
  - name: List the deployment's resources
    lambdafs.cluster.aws_deployment_info:
      region: us-east-1
      cluster_name: lambdafs
      eks_cluster_name: lambda-fs-eks-cluster
    register: listed

  - name: Print the current cost
    ansible.builtin.debug:
      msg: "{{ listed.resources | lambdafs.cluster.aws_costs('us-east-1') | lambdafs.cluster.cost_lines }}"

RETURN:
  _value:
    description:
      - C(per_hour) is the total in US dollars. C(tiers) lists the C(name) and C(per_hour) of each tier.
      - C(stopped_per_month) is the monthly cost of what is still billed when the deployment is stopped.
      - C(notes) names a surcharge for extended support of EKS that is due, or will be within 90 days.
      - C(unknown) lists the items without a known price, which the totals exclude. C(source) names the price list.
    type: dict
