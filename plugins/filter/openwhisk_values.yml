---
DOCUMENTATION:
  name: openwhisk_values
  short_description: Build the Helm values of the OpenWhisk chart
  version_added: 0.1.0
  author:
    - lambdafs.cluster developers (@lambdafs)
  description:
    - Converts typed settings to values for the openwhisk-deploy-kube chart.
    - This filter is internal to the collection. Do not use it in your own playbooks.
  positional: own
  options:
    _input:
      description: The settings of the C(eks_openwhisk) role, without the role prefix.
      type: dict
      required: true
    own:
      description: Additional chart values, which are merged last.
      type: dict
      default: {}

EXAMPLES: |
  - name: Print the values of the release
    ansible.builtin.debug:
      msg: "{{ settings | lambdafs.cluster.openwhisk_values({'controller': {'loglevel': 'DEBUG'}}) }}"

RETURN:
  _value:
    description: The chart values.
    type: dict
