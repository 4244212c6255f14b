---
# A dependency of the public roles. The collection's own playbooks have already imported bind.yml
- name: Prepare the connection variables for delegated tasks
  ansible.builtin.include_tasks:
    file: bind.yml
    apply:
      # "always", or a tag that still runs when that is skipped. ansible-core 2.22 fails on a list here
      tags: &tags
        - "{{ (['always'] + ansible_run_tags | list) | reject('in', ansible_skip_tags) | first | default('always') }}"
  run_once: "{{ not __lambdafs_is_free_play | default(false) }}" # that strategy warns about it
  when: playbook_dir | realpath != (role_path ~ '/../../playbooks') | realpath
  tags: *tags
