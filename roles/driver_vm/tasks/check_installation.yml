---
- name: Search the current package lists for Java
  when: _driver_vm_plan.needs_package_lists
  block:
    - name: Update the APT cache to find the Java package
      lambdafs.cluster._apt_packages:
      register: __driver_vm_apt_update
      retries: 1
      delay: 10
      until: __driver_vm_apt_update is succeeded

    - name: Check whether APT offers the Java package
      ansible.builtin.include_tasks: inspect.yml

- name: Check that Hadoop and Java are installed or can be installed
  ansible.builtin.assert:
    that: _driver_vm_plan.problems | length == 0
    fail_msg: "{{ inventory_hostname }}: {{ _driver_vm_plan.problems | join('; ') }}"
    quiet: true

- name: Check that APT can install the missing packages
  lambdafs.cluster._apt_packages:
    packages: "{{ _driver_vm_plan.missing_packages + _driver_vm_plan.java_packages }}"
    state: installable
    may_remove: true
  register: __driver_vm_installable
  retries: 1
  delay: 10
  until: __driver_vm_installable is succeeded

# The loop omits URLs, which may hold secrets, because Ansible would print an item that a condition skips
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
  loop: "{{ (_driver_vm_plan.missing_archives + _driver_vm_plan.missing_files) | rejectattr('source', 'match', 'https?://') }}"
  loop_control:
    loop_var: __driver_vm_item
    label: "{{ __driver_vm_item.setting }}"
