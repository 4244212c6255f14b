---
DOCUMENTATION:
  name: eks_node_problems
  short_description: Find EKS node groups with too few ready nodes
  version_added: 0.1.0
  author:
    - lambdafs.cluster developers (@lambdafs)
  description:
    - Compares the number of nodes that Kubernetes reports as ready with the desired size of each node group.
    - This filter is internal to the collection. Do not use it in your own playbooks.
  positional: nodegroups
  options:
    _input:
      description: Kubernetes Node objects.
      type: list
      elements: dict
      required: true
    nodegroups:
      description: Node groups, as returned by M(lambdafs.cluster.eks_nodegroup_info).
      type: list
      elements: dict
      required: true
    kubeconfig:
      description: The kubeconfig for the command that a message suggests.
      type: str
      default: ""
      version_added: 0.5.0

EXAMPLES: |
  - name: Print the node groups with too few ready nodes
    ansible.builtin.debug:
      msg: "{{ nodes.resources | lambdafs.cluster.eks_node_problems(groups.nodegroups) }}"

RETURN:
  _value:
    description: One line for each problem.
    type: list
    elements: str
