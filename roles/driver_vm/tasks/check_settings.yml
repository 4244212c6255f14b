---
- name: Read the software bundle
  ansible.builtin.import_tasks: bundle.yml

- name: Validate the driver and client settings
  ansible.builtin.assert:
    that: __driver_vm_failed_checks | length == 0
    fail_msg: "{{ inventory_hostname }}: {{ __driver_vm_failed_checks | join('; ') }}"
    quiet: true
  vars:
    __driver_vm_failed_checks: "{{ __driver_vm_checks | rejectattr('ok') | map(attribute='message') }}"
    __driver_vm_checks:
      - ok: "{{ driver_vm_system in ['lambdafs', 'hopsfs'] }}"
        message: "driver_vm_system is '{{ driver_vm_system }}', expected lambdafs or hopsfs"
      - ok: "{{ driver_vm_install_method in ['auto', 'archive', 'preinstalled'] }}"
        message: "driver_vm_install_method is '{{ driver_vm_install_method }}', expected auto, archive or preinstalled"
      - ok: "{{ driver_vm_jdk in ['auto', 'archive', 'package', 'preinstalled'] }}"
        message: "driver_vm_jdk is '{{ driver_vm_jdk }}', expected auto, archive, package or preinstalled"
      - ok: "{{ driver_vm_install_method != 'archive' or _driver_vm_software.hadoop.source | length > 0 }}"
        message: >-
          driver_vm_install_method is archive and driver_vm_{{ driver_vm_system }}_archive is empty,
          expected the URL or path of a Hadoop distribution, or lambdafs_software
      - ok: "{{ driver_vm_jdk != 'archive' or _driver_vm_software.jdk.source | length > 0 }}"
        message: driver_vm_jdk is archive and driver_vm_jdk_archive is empty, expected the URL or path of a JDK
      - ok: "{{ driver_vm_ndb_mgmd_hosts | length > 0 and driver_vm_ndb_sql_hosts | length > 0 }}"
        message: >-
          driver_vm_ndb_mgmd_hosts has {{ driver_vm_ndb_mgmd_hosts | length }} hosts and driver_vm_ndb_sql_hosts
          {{ driver_vm_ndb_sql_hosts | length }}, expected one or more of each
      - ok: "{{ driver_vm_system != 'lambdafs' or driver_vm_zookeeper_hosts | length > 0 }}"
        message: driver_vm_zookeeper_hosts is empty, expected λFS's ZooKeeper servers
      - ok: "{{ driver_vm_properties | difference(_driver_vm_files) | length == 0 }}"
        message: >-
          driver_vm_properties contains {{ driver_vm_properties | difference(_driver_vm_files) | join(', ') }},
          expected {{ _driver_vm_files | join(', ') }}

- name: Validate the software sources and checksums
  ansible.builtin.assert:
    that:
      - item.checksum is match(__driver_vm_checksum)
      - item.directory is not defined or item.source is match(__driver_vm_archive)
    fail_msg: >-
      {{ inventory_hostname }}: {{ item.setting ~ "_checksum is '" ~ item.checksum ~ "', expected sha256: and 64 digits, because "
         ~ item.setting ~ ' is set' if item.checksum is not match(__driver_vm_checksum)
         else item.setting ~ " is '" ~ item.source ~ "', expected the URL or path of a tar archive" }}
    quiet: true
  vars:
    __driver_vm_checksum: sha256:[0-9a-f]{64}$
    __driver_vm_archive: .+\.(tar|tgz|tar\.(gz|bz2|xz|zst))$
  loop: "{{ _driver_vm_plan.archives + _driver_vm_plan.single_files }}"
  loop_control:
    label: "{{ item.setting }}"
