---
galaxy_info:
  author: lambdafs.cluster developers
  description: Creates the VPC, subnets, gateways, routes and security group of a deployment
  license: GPL-3.0-or-later
  min_ansible_version: "2.22"
  platforms: []
dependencies:
  - role: lambdafs.cluster.values
