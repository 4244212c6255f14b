---
galaxy_info:
  author: lambdafs.cluster developers
  description: The state of a deployment, shared by all control nodes
  license: GPL-3.0-or-later
  min_ansible_version: "2.22"
  platforms: []
dependencies:
  - role: lambdafs.cluster.values
