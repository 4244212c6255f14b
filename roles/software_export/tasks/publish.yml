---
# Runs on the control node, after download.yml on the drivers
- name: Check that the software of every driver is copied
  ansible.builtin.assert:
    that: __software_export_archives | length == _software_export_drivers | length
    fail_msg: >-
      The software of {{ __software_export_archives | length }} of the drivers {{ _software_export_drivers | join(', ') }}
      was copied, expected all; the bundle was not changed: fix the failure above and run again
    quiet: true

- name: Move the archives into the bundle and write its checksums
  lambdafs.cluster._software_bundle:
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
