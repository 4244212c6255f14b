---
galaxy_info:
  author: lambdafs.cluster developers
  description: Internal role that provides the values of the settings to every play and role
  license: GPL-3.0-or-later
  min_ansible_version: "2.22"
  platforms: []
dependencies: []
