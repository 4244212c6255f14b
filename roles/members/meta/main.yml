---
galaxy_info:
  author: lambdafs.cluster developers
  description: Internal role that determines the members of each tier, and the job of each host
  license: GPL-3.0-or-later
  min_ansible_version: "2.22"
  platforms: []
dependencies:
  - role: lambdafs.cluster.values
