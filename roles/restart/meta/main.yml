---
galaxy_info:
  author: lambdafs.cluster developers
  description: Track the progress of a tier's rolling restart
  license: GPL-3.0-or-later
  min_ansible_version: "2.22"
  platforms: []
dependencies:
  - role: lambdafs.cluster.values
