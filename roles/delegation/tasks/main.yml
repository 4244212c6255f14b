---
# A dependency of the public roles. Unlike a skipped task, this one starts no worker
- name: End the role in the collection's own playbooks, which have imported bind.yml
  ansible.builtin.meta: end_role
  when: playbook_dir | realpath | regex_replace('/plays$') == (role_path ~ '/../../playbooks') | realpath
  # "always", or a tag that still runs when that is skipped. Ansible fails on a list here
  tags: &tags
    - "{{ (['always'] + ansible_run_tags | list) | reject('in', ansible_skip_tags) | first | default('always') }}"

- name: Prepare the connection variables for delegated tasks
  ansible.builtin.include_tasks:
    file: bind.yml
    apply:
      tags: *tags
  run_once: true
  tags: *tags
