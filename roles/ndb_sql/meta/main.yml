---
galaxy_info:
  author: lambdafs.cluster developers
  description: SQL nodes of an NDB cluster
  license: GPL-3.0-or-later
  min_ansible_version: "2.22"
  platforms:
    - name: Debian
      versions: [bookworm, trixie]
    - name: Ubuntu
      versions: [jammy, noble]
dependencies:
  - role: lambdafs.cluster.ndb_values
  - role: lambdafs.cluster.delegation
    vars:
      _delegation_caller: ndb
