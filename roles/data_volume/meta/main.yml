---
galaxy_info:
  author: lambdafs.cluster developers
  description: Internal role that formats and mounts a data volume
  license: GPL-3.0-or-later
  min_ansible_version: "2.22"
  platforms: []
dependencies: []
