---
# Finds an interrupted Helm upgrade. Its objects can pass every health check, although they belong to two revisions
- name: List the Helm release
  ansible.builtin.import_tasks: list_release.yml

- name: Check that the last Helm operation has finished
  ansible.builtin.assert:
    that: __eks_openwhisk_release_status in ['', 'deployed']
    fail_msg: >-
      The Helm release {{ lambdafs_openwhisk_release }} is {{ __eks_openwhisk_release_status }}, expected deployed;
      run site.yml, which finishes its installation or upgrade
    quiet: true
