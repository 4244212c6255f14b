---
galaxy_info:
  author: lambdafs.cluster developers
  description: Deletes all AWS resources that have the tags of a deployment
  license: GPL-3.0-or-later
  min_ansible_version: "2.22"
  platforms: []
dependencies:
  - role: lambdafs.cluster.values
