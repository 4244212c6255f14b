---
galaxy_info:
  author: lambdafs.cluster developers
  description: Writes a deployment's state, configuration and logs to one archive
  license: GPL-3.0-or-later
  min_ansible_version: "2.22"
  platforms: []
dependencies:
  - role: lambdafs.cluster.values
