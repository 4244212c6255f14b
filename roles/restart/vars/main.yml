---
__restart_file: "{{ __lambdafs_state_dir }}/restart_{{ restart_tier }}"
__restart_saved: "{{ lookup('ansible.builtin.file', __restart_file) if __restart_file is file else '' }}"
__restart_resumes: "{{ __restart_saved is match('[0-9]+$') and not restart_anew | bool }}"
