---
- name: Check the limits of the support bundle
  ansible.builtin.assert:
    that: lookup('ansible.builtin.vars', item) | string is match('[1-9][0-9]{0,5}$')
    fail_msg: "{{ item }} is {{ lookup('ansible.builtin.vars', item) }}, expected a number from 1 to 999999 without a unit"
    quiet: true
  loop: [support_bundle_max_mb, support_bundle_timeout]

- name: Check the directory of the support bundle
  ansible.builtin.assert:
    that: __support_bundle_directory is not file
    fail_msg: "{{ __support_bundle_directory }} is a file, expected a directory: set another support_bundle_dir"
    quiet: true

- name: Prepare the queries
  timeout: "{{ support_bundle_timeout }}"
  block:
    - name: Collect the host keys that are already available
      ansible.builtin.import_role:
        name: lambdafs.cluster.ssh_access
      vars:
        _ssh_access_needs_all_keys: false

    - name: Find unfinished operations
      ansible.builtin.import_role:
        name: lambdafs.cluster.state
        tasks_from: unfinished.yml
  rescue:
    - name: Record why the preparation failed
      ansible.builtin.set_fact:
        __support_bundle_problems: "{{ __support_bundle_problems + [ansible_failed_result | lambdafs.cluster._failure_text] }}"
