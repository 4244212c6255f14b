---
galaxy_info:
  author: lambdafs.cluster developers
  description: Series of benchmarks of λFS and HopsFS, and their figures
  license: GPL-3.0-or-later
  min_ansible_version: "2.22"
  platforms: []
dependencies:
  - role: lambdafs.cluster.values
