---
galaxy_info:
  author: lambdafs.cluster developers
  description: Formats the file systems once, configures λFS's NameNodes, and verifies the file systems
  license: GPL-3.0-or-later
  min_ansible_version: "2.22"
  platforms: []
dependencies:
  - role: lambdafs.cluster.values
