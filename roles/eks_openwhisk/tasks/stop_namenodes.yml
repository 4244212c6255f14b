---
# OpenWhisk keeps the containers of an updated or deleted action, and λFS's clients stay connected to them
- name: Stop outdated NameNodes
  lambdafs.cluster._openwhisk_stop_namenodes:
    kubeconfig: "{{ __lambdafs_kubeconfig }}"
    namespace: "{{ lambdafs_openwhisk_namespace }}"
    release: "{{ lambdafs_openwhisk_release }}"
    prefix: "{{ eks_openwhisk_namenode_prefix }}"
    count: "{{ eks_openwhisk_namenodes }}"
    deployments: "{{ (__eks_openwhisk_registration | default({})).deployments | default([]) }}"
    timeout: "{{ eks_openwhisk_timeout }}"
  register: __eks_openwhisk_stopped
  when: __eks_openwhisk_has_cluster

# The wait also follows an upgrade or a recovery, because NameNodes stop with their invokers
- name: Wait until ZooKeeper has dropped the stopped NameNodes
  lambdafs.cluster._zookeeper_namenodes_wait:
    hosts: >-
      {{ __eks_openwhisk_zookeeper.private_ip_address }}:{{ __eks_openwhisk_zookeeper.zookeeper_client_port | default(2181) }}
    prefix: "{{ __eks_openwhisk_zookeeper.zookeeper_tree_prefix | default('namenode') }}"
    cutoffs: "{{ __eks_openwhisk_stopped.cutoffs }}"
  vars:
    __eks_openwhisk_zookeeper: "{{ hostvars[__lambdafs_zookeeper_staying | first] }}"
  connection: ssh
  delegate_to: "{{ __lambdafs_zookeeper_staying | first | default('localhost') }}"
  become: true
  when:
    - __eks_openwhisk_has_cluster and not ansible_check_mode and __lambdafs_zookeeper_staying | length > 0
    - >-
      __eks_openwhisk_stopped is changed or (__eks_openwhisk_recovery | default({})) is changed
      or (_eks_openwhisk_release | default({})).action | default('') == 'upgrade'
