---
galaxy_info:
  author: lambdafs.cluster developers
  description: Looks up the AWS prices of a deployment's resources
  license: GPL-3.0-or-later
  min_ansible_version: "2.22"
  platforms: []
dependencies:
  - role: lambdafs.cluster.values
