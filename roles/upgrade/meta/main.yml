---
galaxy_info:
  author: lambdafs.cluster developers
  description: Plan an upgrade of ZooKeeper, NDB and OpenWhisk
  license: GPL-3.0-or-later
  min_ansible_version: "2.22"
  platforms: []
dependencies:
  - role: lambdafs.cluster.values
