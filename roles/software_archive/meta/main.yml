---
galaxy_info:
  author: lambdafs.cluster developers
  description: Internal role that verifies, transfers and unpacks a software archive
  license: GPL-3.0-or-later
  min_ansible_version: "2.22"
  platforms: []
dependencies: []
