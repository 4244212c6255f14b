---
galaxy_info:
  author: lambdafs.cluster developers
  description: Internal role that stops the instances of a deployment
  license: GPL-3.0-or-later
  min_ansible_version: "2.22"
  platforms: []
dependencies:
  - role: lambdafs.cluster.values
