---
DOCUMENTATION:
  name: other_deployment
  version_added: 0.2.0
  short_description: Check that the inventory and the playbook target the same deployment
  description:
    - Compares the deployment that P(lambdafs.cluster.deployment#inventory) queried with the settings of a playbook.
    - This filter is internal to the collection. Do not use it in your own playbooks.
  author:
    - lambdafs.cluster developers (@lambdafs)
  positional: deployment
  options:
    _input:
      description: The variable C(__lambdafs_inventory) that the inventory plugin sets. Empty with any other inventory.
      type: dict
      required: true
    deployment:
      description: C(cluster_name), C(project) and C(region) of the playbook.
      type: dict
      required: true

EXAMPLES: |
  - name: Fail if the inventory belongs to another deployment
    ansible.builtin.assert:
      that: problem | length == 0
      fail_msg: "{{ problem }}"
    vars:
      deployment: {cluster_name: lambdafs, project: LambdaFS, region: us-east-1}
      problem: "{{ __lambdafs_inventory | default({}) | lambdafs.cluster.other_deployment(deployment) }}"

RETURN:
  _value:
    description: A one-line error message, or empty if both target the same deployment.
    type: str
