---
- name: Check that software_export_dir is a local directory
  ansible.builtin.assert:
    that: software_export_dir is truthy and '://' not in software_export_dir | lambdafs.cluster._local_source
    fail_msg: >-
      software_export_dir is {{ 'a URL' if software_export_dir else 'empty' }}, expected a directory on the control node:
      add -e software_export_dir=DIRECTORY
    quiet: true
  run_once: true

- name: Check that the run includes the drivers and the control node
  ansible.builtin.assert:
    that:
      - _software_export_drivers | length > 0
      - (_software_export_drivers + ['localhost']) is subset(ansible_play_hosts_all)
    fail_msg: >-
      {{ '--limit excludes some of ' ~ (_software_export_drivers + ['localhost']) | join(', ') ~ ', expected all: remove it'
         if _software_export_drivers
         else 'Found no running driver, expected one to copy the software from: run site.yml --tags provision' }}
    quiet: true
  run_once: true
