---
- name: Invalid settings are rejected before any change
  hosts: client
  gather_facts: false
  tasks:
    - name: Request an unknown file system
      ansible.builtin.include_tasks: tasks/expect_rejection.yml
      vars:
        expected: [driver_vm_system, cephfs]
        driver_vm_system: cephfs

    - name: Request a preinstalled Hadoop that does not exist
      ansible.builtin.include_tasks: tasks/expect_rejection.yml
      vars:
        expected: [/home/ubuntu/repos/hops/hadoop-dist/target/hadoop-3.2.0.2-RC0, bin/hdfs]
        driver_vm_install_method: preinstalled

    - name: Set a checksum without an algorithm
      ansible.builtin.include_tasks: tasks/expect_rejection.yml
      vars:
        expected: [driver_vm_hopsfs_archive_checksum, "sha256:", "64"]
        driver_vm_hopsfs_archive_checksum: "{{ 'a' * 64 }}"

    - name: Set the checksum of another archive
      ansible.builtin.include_tasks: tasks/expect_rejection.yml
      vars:
        expected: ["sha256:{{ 'a' * 64 }}", driver_vm_hopsfs_archive]
        driver_vm_hopsfs_archive_checksum: "sha256:{{ 'a' * 64 }}"

    - name: Request a preinstalled Java that does not exist
      ansible.builtin.include_tasks: tasks/expect_rejection.yml
      vars:
        expected: [/opt/nothing, Java]
        driver_vm_jdk: preinstalled
        driver_vm_jdk_home: /opt/nothing
