---
galaxy_info:
  author: lambdafs.cluster developers
  description: Creates the EKS cluster of a deployment, with its add-ons, node groups and access entries
  license: GPL-3.0-or-later
  min_ansible_version: "2.22"
  platforms: []
dependencies:
  - role: lambdafs.cluster.values
