---
galaxy_info:
  author: lambdafs.cluster developers
  description: Writes a software bundle from running drivers
  license: GPL-3.0-or-later
  min_ansible_version: "2.22"
  platforms: []
dependencies:
  - role: lambdafs.cluster.values
