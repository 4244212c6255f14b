---
- name: Preflight
  ansible.builtin.import_tasks: preflight.yml

- name: Look for the utility
  ansible.builtin.import_tasks: look.yml

- name: Set it up, unless it is
  ansible.builtin.include_tasks: set_up.yml
  when: __benchmark_compared.differing | length > 0
