---
galaxy_info:
  author: lambdafs.cluster developers
  description: Internal role that takes the place of AWS on the user's own machines
  license: GPL-3.0-or-later
  min_ansible_version: "2.22"
  platforms: []
dependencies:
  - role: lambdafs.cluster.values
