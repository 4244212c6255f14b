---
- name: Check the NDB settings and the host, and plan the installation
  ansible.builtin.import_tasks: inspect.yml
  vars:
    __ndb_common_preflight: true

- name: Check the MySQL APT repository
  ansible.builtin.include_tasks: repository.yml
  when: _ndb_common_plan.needs_repository

- name: Check the key of the MySQL APT repository
  ansible.builtin.include_tasks: check_key.yml
  when: _ndb_common_plan.needs_repository and not _ndb_common_plan.has_valid_key
