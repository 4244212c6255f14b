---
DOCUMENTATION:
  name: status_report
  short_description: Build a report of a cluster's resources and health
  version_added: 0.1.0
  author:
    - lambdafs.cluster developers (@lambdafs)
  description:
    - Combines the AWS resources and the responses of the services into one report.
    - This filter is internal to the collection. Do not use it in your own playbooks.
  positional: cluster, region, zookeeper, ndb, openwhisk
  options:
    _input:
      description: The resources by kind, as returned by M(lambdafs.cluster.aws_deployment_info).
      type: dict
      required: true
    cluster:
      description: Name of the cluster.
      type: str
      required: true
    region:
      description: The AWS region.
      type: str
      required: true
    zookeeper:
      description:
        - One response per ZooKeeper host, with the keys C(name), C(problem), C(servers), C(leader), C(quorum), C(wanted),
          C(roots) and C(missing).
      type: list
      elements: dict
      default: []
    ndb:
      description:
        - One response per host with an NDB management server or SQL node, with the keys C(name), C(problem), C(nodes) and
          C(schema).
      type: list
      elements: dict
      default: []
    openwhisk:
      description:
        - The response of OpenWhisk, with the keys C(problem), C(release), C(api_host), C(wanted) and C(deployments).
      type: dict
      default: {}
    hosts:
      description: Names and instance IDs of the inventory hosts. Other instances are reported as not queried.
      type: list
      elements: str
    certificates:
      description: >-
        The deployment's certificates, each with the keys C(what) and C(not_after). The latter has the format of
        M(community.crypto.x509_certificate_info).
      type: list
      elements: dict
      default: []
      version_added: 0.2.0

EXAMPLES: |
  - name: Print the state of every instance
    ansible.builtin.debug:
      msg: "{{ (listed.resources | lambdafs.cluster.status_report('lambdafs', 'us-east-1')).tiers }}"

RETURN:
  _value:
    description: >-
      The report, with the keys C(cluster), C(region), C(deployed), C(network), C(tiers), C(zookeeper), C(ndb), C(eks),
      C(openwhisk) and C(ends_soon), which lists the certificates that expire within 30 days.
    type: dict
