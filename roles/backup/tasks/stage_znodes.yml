---
# The file is also copied in check mode, which compares its znodes with the live ones. unstage_znodes.yml removes it
- name: Copy the znodes of the backup to the VM
  ansible.builtin.copy:
    src: "{{ _backup_source.directory }}/znodes.gz"
    dest: "{{ __backup_znodes_file }}"
    mode: "0600"
  check_mode: false
  changed_when: false
  diff: false
