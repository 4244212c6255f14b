---
- name: Validate the driver and client settings
  ansible.builtin.import_tasks: check_settings.yml

- name: Inspect the installed software
  ansible.builtin.import_tasks: inspect.yml

- name: Search the current package lists for Java
  ansible.builtin.include_tasks:
    file: _package_lists.yml
    apply:
      tags: [always]
  when:
    - _driver_vm_found.jdk == 'package' and _driver_vm_found.apt
    - not (_driver_vm_found.java_installed or _driver_vm_found.java_offered)

- name: Check that Hadoop and Java are installed or can be installed
  ansible.builtin.assert:
    that: _driver_vm_plan.problems | length == 0
    fail_msg: "{{ inventory_hostname }}: {{ _driver_vm_plan.problems | join('; ') }}"
    quiet: true

- name: Verify the local software files that will be copied to the host
  ansible.builtin.include_role:
    name: lambdafs.cluster.software_archive
    tasks_from: verify.yml
    apply:
      tags: [driver, preflight, install]
  vars:
    _software_archive_source: "{{ __driver_vm_item.source }}"
    _software_archive_checksum: "{{ __driver_vm_item.checksum }}"
    _software_archive_setting: "{{ __driver_vm_item.setting }}"
  loop: "{{ _driver_vm_plan.missing_archives + _driver_vm_plan.missing_files }}"
  loop_control:
    loop_var: __driver_vm_item
    label: "{{ __driver_vm_item.setting }}"
  when: __driver_vm_item.source is not match('https?://')
