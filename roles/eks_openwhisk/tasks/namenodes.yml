---
# Runs on the control node, after main.yml; the API is called from eks_openwhisk_client
- name: Wait for the OpenWhisk API to respond
  ansible.builtin.import_tasks: wait_for_api.yml
  tags: [openwhisk, service, namenodes]

# The configuration is written before the actions are registered, because NameNodes read it at startup
- name: Write the NameNode configuration
  ansible.builtin.import_role:
    name: lambdafs.cluster.file_system
    tasks_from: namenode_config.yml
  when: __eks_openwhisk_responds and __lambdafs_ndb_mgmd_hosts | length > 0
  tags: [openwhisk, service, namenodes]

- name: List the registered NameNode deployments
  ansible.builtin.import_tasks: list_deployments.yml
  tags: [openwhisk, service, namenodes]

- name: Check the number of registered NameNode deployments
  ansible.builtin.import_tasks: check_surplus.yml
  vars:
    __eks_openwhisk_present: "{{ _eks_openwhisk_registered.deployments | map(attribute='name') }}"
  when: __eks_openwhisk_responds
  tags: [openwhisk, service, namenodes]

- name: Register the NameNode deployments, and stop the outdated NameNodes
  ansible.builtin.import_tasks: register.yml
  tags: [openwhisk, service, namenodes]

- name: Finish the certificate rotation
  ansible.builtin.include_tasks:
    file: retire_certificates.yml
    apply:
      tags: [openwhisk, service, namenodes]
  when: __eks_openwhisk_has_old_certificates or _eks_openwhisk_renewing
  tags: [openwhisk, service, namenodes]
