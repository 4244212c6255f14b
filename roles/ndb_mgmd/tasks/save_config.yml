---
# This copy restores the configuration of a management server that has lost its disk
- name: Save a copy of config.ini on the control node
  lambdafs.cluster._vm_files:
    files:
      - path: "{{ __lambdafs_state_dir }}"
        state: directory
        mode: "0700"
        force: false
      - path: "{{ __ndb_mgmd_saved_config_file }}"
        content: "{{ __ndb_mgmd_content }}"
        mode: "0600"
  connection: local
  delegate_to: localhost
  become: false
  run_once: true
  when: __ndb_mgmd_content not in ['', __ndb_mgmd_saved_config]
