---
# Runs on the control node before instances are created. Needs the results of the role preflight
- name: Check that MySQL has packages for the architecture of new instances
  ansible.builtin.assert:
    that: __ndb_common_arm_images | length == 0
    fail_msg: >-
      the VMs of {{ __ndb_common_arm_images | join(', ') }} have arm64 processors, expected amd64, since MySQL's repository
      has packages only for amd64: choose another instance type, or set ndb_common_archive and ndb_common_archive_checksum to
      Oracle's archive for ARM
    quiet: true
  vars:
    __ndb_common_arm_images: >-
      {{ __ndb_common_package_images | selectattr('value.architecture', '==', 'arm64') | map(attribute='key') }}

- name: Check the key of the MySQL APT repository for new instances
  ansible.builtin.import_tasks: check_key.yml
  when: __ndb_common_package_images | length > 0
