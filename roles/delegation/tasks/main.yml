---
# A dependency of the public roles. The collection's own playbooks have already imported bind.yml
- name: Prepare the connection variables for delegated tasks
  ansible.builtin.include_tasks:
    file: bind.yml
    apply:
      tags: [always]
  run_once: true
  when: playbook_dir | realpath != (role_path ~ '/../../playbooks') | realpath
  tags: [always]
