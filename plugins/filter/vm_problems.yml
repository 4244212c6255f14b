---
DOCUMENTATION:
  name: vm_problems
  version_added: 0.2.0
  short_description: Check that the inventory covers all VMs of a deployment
  description:
    - Compares the deployment's EC2 instances with the inventory hosts and with the configured counts.
    - This filter is internal to the collection. Do not use it in your own playbooks.
  author:
    - lambdafs.cluster developers (@lambdafs)
  positional: hosts, hostvars, deployment
  options:
    _input:
      description: The instances, as returned by M(lambdafs.cluster.aws_deployment_info).
      type: list
      elements: dict
      required: true
    hosts:
      description: Names of the inventory hosts.
      type: list
      elements: str
      required: true
    hostvars:
      description: The variables of the hosts.
      type: dict
      required: true
    deployment:
      description: C(cluster_name), C(project) and C(region).
      type: dict
      required: true
    sources:
      description: The inventory sources of the run.
      type: list
      elements: str
      default: []
    tiers:
      description:
        - C(name), C(component), C(vm_name) (a format string with the fields C(index) and C(type)), C(types) and C(count)
          of each tier whose VMs must be running.
      type: list
      elements: dict
      default: []
    tags:
      description: The tags of the run. If they select specific tiers, missing VMs in other tiers are ignored.
      type: list
      elements: str
      default: []

EXAMPLES: |
  - name: Fail if VMs are missing from the inventory
    ansible.builtin.assert:
      that: problems | length == 0
      fail_msg: "{{ problems | join('\n') }}"
    vars:
      deployment: {cluster_name: lambdafs, project: LambdaFS, region: us-east-1}
      problems: >-
        {{ listed.resources.instances | lambdafs.cluster.vm_problems(groups['all'], hostvars, deployment) }}

RETURN:
  _value:
    description: One line per problem, with what was found, what was expected and what to do. Empty if there are none.
    type: list
    elements: str
