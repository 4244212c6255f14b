---
# Runs on the control node, after download.yml on the drivers
- name: Check that every driver has packed its software
  ansible.builtin.assert:
    that: __software_export_archives | length == _software_export_drivers | length
    fail_msg: >-
      {{ __software_export_archives | length }} of the drivers {{ _software_export_drivers | join(', ') }} packed their
      software, expected all; the bundle was not changed: fix the failure above and run again
    quiet: true

- name: Move the archives into the bundle and write its checksums
  lambdafs.cluster.software_bundle:
    path: "{{ __software_export_dir }}"
    incoming: "{{ __software_export_incoming }}"
    archives: "{{ __software_export_archives | combine }}"

- name: Remove the download directory
  ansible.builtin.file:
    path: "{{ __software_export_incoming }}"
    state: absent

- name: Print how to use the bundle
  ansible.builtin.debug:
    msg: "Deploy with this software in any region: -e lambdafs_software={{ __software_export_dir | quote }}"
  when: not ansible_check_mode
