---
DOCUMENTATION:
  name: aws_auth_data
  short_description: Add administrators to the aws-auth ConfigMap
  version_added: 0.1.0
  author:
    - lambdafs.cluster developers (@lambdafs)
  description:
    - Adds IAM principals as cluster administrators and keeps all other entries.
    - This filter is internal to the collection. Do not use it in your own playbooks.
  positional: principals
  options:
    _input:
      description: Data of the C(aws-auth) ConfigMap in the C(kube-system) namespace.
      type: dict
      required: true
    principals:
      description: ARNs of IAM roles and users.
      type: list
      elements: str
      required: true

EXAMPLES: |
  - name: Print the data with an additional administrator
    ansible.builtin.debug:
      msg: "{{ map.data | lambdafs.cluster.aws_auth_data(['arn:aws:iam::123456789012:role/operator']) }}"

RETURN:
  _value:
    description: The updated ConfigMap data.
    type: dict
