---
DOCUMENTATION:
  name: eks_problems
  short_description: Find EKS node groups and add-ons that are not active
  version_added: 0.1.0
  author:
    - lambdafs.cluster developers (@lambdafs)
  description:
    - Reports each expected node group or add-on that is missing or not active.
    - This filter is internal to the collection. Do not use it in your own playbooks.
  positional: addons, group_names, addon_names
  options:
    _input:
      description: Node groups, as returned by M(lambdafs.cluster.eks_nodegroup_info).
      type: list
      elements: dict
      required: true
    addons:
      description: Add-ons, as returned by M(lambdafs.cluster.eks_addon_info).
      type: list
      elements: dict
      required: true
    group_names:
      description: Names of the expected node groups.
      type: list
      elements: str
      required: true
    addon_names:
      description: Names of the expected add-ons.
      type: list
      elements: str
      required: true

EXAMPLES: |
  - name: Print the node groups and add-ons that are not active
    ansible.builtin.debug:
      msg: "{{ groups.nodegroups | lambdafs.cluster.eks_problems(addons.addons, ['core-nodes'], ['coredns']) }}"

RETURN:
  _value:
    description: One line for each problem.
    type: list
    elements: str
