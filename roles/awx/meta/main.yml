---
galaxy_info:
  author: lambdafs.cluster developers
  description: Creates the job templates, inventory and workflows of a deployment in AWX
  license: GPL-3.0-or-later
  min_ansible_version: "2.22"
  platforms: []
dependencies:
  - role: lambdafs.cluster.values
