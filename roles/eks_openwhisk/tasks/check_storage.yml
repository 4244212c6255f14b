---
# Runs after inspect_cluster.yml
- name: Check that OpenWhisk's volumes are available, and that adding them loses no data
  ansible.builtin.assert:
    that: __eks_openwhisk_storage.problems | length == 0
    fail_msg: "{{ __eks_openwhisk_storage.problems | join('\n') }}"
    quiet: true
  when: __eks_openwhisk_has_cluster
