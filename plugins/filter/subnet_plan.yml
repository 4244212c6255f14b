---
DOCUMENTATION:
  name: subnet_plan
  short_description: Plan the subnets to create or update
  version_added: 0.1.0
  author:
    - lambdafs.cluster developers (@lambdafs)
  description:
    - Compares the configured subnets with the deployment's existing subnets.
    - This filter is internal to the collection. Do not use it in your own playbooks.
  positional: found, zones, cluster, tags
  options:
    _input:
      description: CIDR blocks of the subnets, under the keys C(public) and C(private).
      type: dict
      required: true
    found:
      description: The deployment's subnets, as returned by M(lambdafs.cluster.aws_deployment_info).
      type: list
      elements: dict
      required: true
    zones:
      description: Names of the Availability Zones. Public and private subnets are each assigned to them round-robin.
      type: list
      elements: str
      required: true
    cluster:
      description: Name of the deployment.
      type: str
      required: true
    tags:
      description: Tags for all resources of the deployment.
      type: dict
      required: true

EXAMPLES: |
  - name: Print the subnets that would be created or updated
    ansible.builtin.debug:
      msg: "{{ cidrs | lambdafs.cluster.subnet_plan([], ['us-east-1a'], 'lambdafs', {}) }}"
    vars:
      cidrs: {public: [10.0.0.0/20], private: []}

RETURN:
  _value:
    description: The subnets to create or update, each with C(cidr), C(zone), C(public) and C(tags).
    type: list
    elements: dict
