---
# Reuses the results of earlier plays of this run
- name: Load the OpenWhisk credentials
  ansible.builtin.include_tasks:
    file: inspect.yml
    apply:
      tags: [openwhisk, health, namenodes]
  when: __eks_openwhisk_keys is not defined
  tags: [openwhisk, health, namenodes]

- name: Find the host name of the OpenWhisk API
  ansible.builtin.include_tasks:
    file: api_host.yml
    apply:
      tags: [openwhisk, health, namenodes]
  when: lambdafs_openwhisk_api_host | default('') | length == 0 or __eks_openwhisk_services | length == 0
  tags: [openwhisk, health, namenodes]
