---
# The queue is part of the Helm release, and its limits depend on the number of NameNode deployments
- name: Inspect the cluster
  ansible.builtin.import_tasks: inspect_cluster.yml

- name: List the Helm release
  ansible.builtin.import_tasks: list_release.yml

- name: Upgrade the release if its queue has other limits or no key, or its last upgrade did not finish
  ansible.builtin.include_tasks: install.yml
  when: >-
    __eks_openwhisk_cluster.services | length > 0
    and (__eks_openwhisk_cluster.queue != _eks_openwhisk_capacity.queue or _eks_openwhisk_namenode_key is falsy)
    or __eks_openwhisk_release_status not in ['', 'deployed']
