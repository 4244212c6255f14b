---
- name: Preflight
  ansible.builtin.import_tasks: preflight.yml

- name: Inspect the benchmark utility
  ansible.builtin.import_tasks: inspect.yml

- name: Set up the benchmark utility if its files differ
  ansible.builtin.include_tasks: set_up.yml
  when: __benchmark_compared.differing | length > 0
