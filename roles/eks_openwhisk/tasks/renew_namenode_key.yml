---
# Runs on the control node. The clients and the NameNodes keep the old key until the next run of namenodes.yml
- name: Load the OpenWhisk credentials
  ansible.builtin.import_tasks: inspect.yml

- name: Check that the NameNodes have a key of their own
  ansible.builtin.assert:
    that: "':' in _eks_openwhisk_namenode_key"
    fail_msg: >-
      The NameNodes of the release {{ lambdafs_openwhisk_release }} have no key of their own, expected one to rotate for
      renew_now=namenode_key: run site.yml, which generates it if the chart has the queue
    quiet: true

- name: Store a new key for the NameNodes
  ansible.builtin.import_tasks: store_namenode_key.yml
  vars:
    __eks_openwhisk_next_key: "{{ ([] | lambdafs.cluster._select_keys).namenode }}"
