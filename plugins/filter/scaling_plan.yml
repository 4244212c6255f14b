---
DOCUMENTATION:
  name: scaling_plan
  short_description: Plan changes to a deployment's launch templates and Auto Scaling groups
  version_added: 0.1.0
  author:
    - lambdafs.cluster developers (@lambdafs)
  description:
    - Compares the configured tiers with the existing launch templates and Auto Scaling groups. Returns the ones to
      create, update or scale, and the instances that were launched from an older template.
    - This filter is internal to the collection. Do not use it in your own playbooks.
  positional: found, network, tags
  options:
    _input:
      description: The tiers, each with its count, maximum count, image, instance type and resource names.
      type: list
      elements: dict
      required: true
    found:
      description: The result of M(lambdafs.cluster.scaling_groups_info).
      type: dict
      required: true
    network:
      description: Launch settings of the instances, with C(subnets) (IDs), C(security_group) (an ID) and C(key_name).
      type: dict
      required: true
    tags:
      description: Tags for all resources of the deployment.
      type: dict
      required: true

EXAMPLES: |
  - name: Print the planned changes to the Auto Scaling groups
    ansible.builtin.debug:
      msg: "{{ (tiers | lambdafs.cluster.scaling_plan(found, network, tags)).changes }}"

RETURN:
  _value:
    description:
      - The plan, with the keys C(templates), C(groups), C(retag), C(changes), C(stale), C(refresh), C(present),
        C(wait), C(members), C(skipped) and C(problems).
    type: dict
