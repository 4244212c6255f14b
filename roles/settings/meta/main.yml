---
galaxy_info:
  author: lambdafs.cluster developers
  description: Settings that the roles of this collection share
  license: GPL-3.0-or-later
  min_ansible_version: "2.22"
  platforms: []
dependencies: []
