---
galaxy_info:
  author: lambdafs.cluster developers
  description: Creates the launch templates and Auto Scaling groups of the clients and HopsFS NameNodes
  license: GPL-3.0-or-later
  min_ansible_version: "2.22"
  platforms: []
dependencies:
  - role: lambdafs.cluster.values
