---
galaxy_info:
  author: lambdafs.cluster developers
  description: Checks the settings and the AWS account before anything is created
  license: GPL-3.0-or-later
  min_ansible_version: "2.22"
  platforms: []
dependencies: []
