---
galaxy_info:
  author: lambdafs.cluster developers
  description: Rotate the certificates, keys and passwords of a deployment
  license: GPL-3.0-or-later
  min_ansible_version: "2.22"
  platforms: []
dependencies:
  - role: lambdafs.cluster.values
