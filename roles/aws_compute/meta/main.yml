---
galaxy_info:
  author: lambdafs.cluster developers
  description: Creates the key pair and the EC2 instances of a deployment
  license: GPL-3.0-or-later
  min_ansible_version: "2.22"
  platforms: []
dependencies:
  - role: lambdafs.cluster.values
