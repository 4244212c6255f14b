---
# Runs on eks_openwhisk_client
- name: Select the NameNode jar
  ansible.builtin.import_tasks: select_jar.yml

- name: Transfer the NameNode jar
  ansible.builtin.include_tasks:
    file: transfer_jar.yml
    apply:
      tags: [always]
      connection: "{{ __eks_openwhisk_client_connection }}"
      delegate_to: "{{ eks_openwhisk_client }}"
  when: __eks_openwhisk_jar.source | length > 0

- name: Find the NameNode jar
  ansible.builtin.import_tasks: find_jar.yml

- name: Check that the NameNode jar exists and has its checksum
  ansible.builtin.assert:
    that: __eks_openwhisk_problems | length == 0
    fail_msg: "{{ __eks_openwhisk_problems | join('\n') }}"
    quiet: true
  vars:
    __eks_openwhisk_problems: >-
      {{ _driver_vm_jar | lambdafs.cluster._openwhisk_jar_problems(
           __eks_openwhisk_jar, eks_openwhisk_namenode_main, eks_openwhisk_client, ansible_check_mode) }}
