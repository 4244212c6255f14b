---
# Runs on eks_openwhisk_client
- name: Find the NameNode jar
  ansible.builtin.import_role:
    name: lambdafs.cluster.driver_vm
    tasks_from: find_jar.yml
  vars:
    driver_vm_system: lambdafs
    _driver_vm_jar_path: "{{ __eks_openwhisk_jar }}"
    _driver_vm_jar_class: "{{ eks_openwhisk_namenode_main }}"

- name: Check that the NameNode jar exists
  ansible.builtin.assert:
    that: _driver_vm_jar.jar | length > 0
    fail_msg: >-
      Found no {{ __eks_openwhisk_jar or 'jar with ' ~ eks_openwhisk_namenode_main ~ " in λFS's Hadoop distribution" }} on
      {{ eks_openwhisk_client }}, expected the NameNode jar: set eks_openwhisk_namenode_jar to its path there or to its URL,
      or deploy a λFS driver (lambdafs_driver_lambdafs_count) with site.yml --tags compute,driver
    quiet: true
  # In check mode, the jar may not have been downloaded or unpacked yet
  when: not (ansible_check_mode and (_eks_openwhisk_jar_is_url or eks_openwhisk_client != 'localhost'))

- name: Verify the checksum of the NameNode jar
  ansible.builtin.assert:
    that: _driver_vm_jar.checksum == eks_openwhisk_namenode_jar_checksum
    fail_msg: >-
      {{ _driver_vm_jar.jar }} on {{ eks_openwhisk_client }} has SHA-256 {{ _driver_vm_jar.checksum }}, expected
      {{ eks_openwhisk_namenode_jar_checksum }}; correct eks_openwhisk_namenode_jar
    quiet: true
  when: _driver_vm_jar.jar | length > 0 and eks_openwhisk_namenode_jar_checksum | length > 0
