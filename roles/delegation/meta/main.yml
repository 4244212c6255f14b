---
galaxy_info:
  author: lambdafs.cluster developers
  description: Internal role that makes a delegated task reach the host that it names
  license: GPL-3.0-or-later
  min_ansible_version: "2.22"
  platforms: []
dependencies: []
