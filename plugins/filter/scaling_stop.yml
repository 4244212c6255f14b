---
DOCUMENTATION:
  name: scaling_stop
  short_description: Plan scaling Auto Scaling groups to zero
  version_added: 0.2.0
  author:
    - lambdafs.cluster developers (@lambdafs)
  description:
    - Returns a plan, like P(lambdafs.cluster.scaling_plan#filter), that scales the groups to zero and records their
      sizes. The next plan from that filter restores the sizes.
    - This filter is internal to the collection. Do not use it in your own playbooks.
  options:
    _input:
      description: The C(auto_scaling_groups) returned by M(lambdafs.cluster.aws_deployment_info).
      type: list
      elements: dict
      required: true

EXAMPLES: |
  - name: Print how a stop changes the Auto Scaling groups
    ansible.builtin.debug:
      msg: "{{ (deployment.resources.auto_scaling_groups | lambdafs.cluster.scaling_stop).changes }}"

RETURN:
  _value:
    description: The plan, with the keys of P(lambdafs.cluster.scaling_plan#filter) that a stop needs.
    type: dict
