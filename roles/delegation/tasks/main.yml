---
# A dependency of the public roles. The collection's own playbooks have already imported bind.yml
- name: Prepare the connection variables for delegated tasks
  ansible.builtin.include_tasks:
    file: bind.yml
    apply:
      # "always", or whatever still runs when that is skipped
      tags: &tags
        - "{{ ansible_run_tags | difference(ansible_skip_tags) if 'always' in ansible_skip_tags else 'always' }}"
  run_once: true
  when: playbook_dir | realpath != (role_path ~ '/../../playbooks') | realpath
  tags: *tags
