---
# Not an entry point: the playbooks that the README lists import this file
- name: Load the deployment state
  hosts: localhost
  connection: local
  gather_facts: false
  tags: [always]
  roles:
    - role: lambdafs.cluster.state
