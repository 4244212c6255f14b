---
galaxy_info:
  author: lambdafs.cluster developers
  description: OpenWhisk on the EKS cluster, with one action for each NameNode deployment
  license: GPL-3.0-or-later
  min_ansible_version: "2.22"
dependencies:
  - role: lambdafs.cluster.values
  - role: lambdafs.cluster.delegation
    vars:
      _delegation_caller: eks_openwhisk
