---
DOCUMENTATION:
  name: instance_plan
  short_description: Plan changes to a deployment's EC2 instances
  version_added: 0.1.0
  author:
    - lambdafs.cluster developers (@lambdafs)
  description:
    - Compares the configured tiers with the existing instances, and returns the instances to create, start, tag or
      terminate.
    - This filter is internal to the collection. Do not use it in your own playbooks.
  positional: instances, subnets, confirmed, reservations
  options:
    _input:
      description: The tiers, each with its count, images, addresses and volumes.
      type: list
      elements: dict
      required: true
    instances:
      description: The deployment's instances, as returned by M(lambdafs.cluster.aws_deployment_info).
      type: list
      elements: dict
      required: true
    subnets:
      description: IDs of the subnets for instances, by CIDR block.
      type: dict
      required: true
    confirmed:
      description: Whether the user confirmed a scale-down that requires confirmation.
      type: bool
      default: false
    reservations:
      description: The deployment's subnet CIDR reservations, as returned by M(lambdafs.cluster.aws_deployment_info).
      type: list
      elements: dict
      default: []

EXAMPLES: |
  - name: Print the instances that would be created
    ansible.builtin.debug:
      msg: "{{ (tiers | lambdafs.cluster.instance_plan(found.resources.instances, subnets)).create }}"

RETURN:
  _value:
    description:
      - The plan, with the keys C(reserve), C(create), C(start), C(retag), C(retire), C(resize), C(stale),
        C(leaving) and C(problems).
    type: dict
