---
# Runs on the control node before instances are created. Needs the results of the role preflight
- name: Check that the AMI for new instances offers ZooKeeper 3.5 or newer
  ansible.builtin.assert:
    that: preflight_images.zookeeper.name is not search('/ubuntu-(bionic|focal|jammy)-')
    fail_msg: >-
      the ZooKeeper servers' AMI is {{ preflight_images.zookeeper.name }}, whose package is ZooKeeper 3.4, expected 3.5 or
      newer: set preflight_ubuntu_release to 24.04, or zookeeper_install_method to archive, and zookeeper_archive and
      zookeeper_archive_checksum to Apache's archive
    quiet: true
  when:
    - "'zookeeper' in _preflight_account.launching"
    - zookeeper_install_method == 'package' or zookeeper_install_method == 'auto' and zookeeper_archive is falsy
    - preflight_images.zookeeper is defined
