---
- name: Wait for the NameNode to accept connections
  ansible.builtin.import_tasks: wait.yml

- name: Inspect the NameNode service
  ansible.builtin.import_tasks: inspect_unit.yml

- name: Check that the NameNode service runs with the current configuration
  ansible.builtin.assert:
    that: __hopsfs_namenode_service.running and __hopsfs_namenode_service.restart_reasons | length == 0
    fail_msg: >-
      {{ inventory_hostname }}: hopsfs-namenode.service
      {{ 'was started before ' ~ __hopsfs_namenode_service.restart_reasons | join(', ') if __hopsfs_namenode_service.running
         else 'is not running' }}, expected it to run with the files on disk: run the configure stage
    quiet: true
  when: not ansible_check_mode
