---
- name: Check the NDB settings and the host, and plan the installation
  ansible.builtin.import_tasks: inspect.yml
  vars:
    __ndb_common_preflight: true

- name: Check that APT can install the distribution's packages that NDB needs
  lambdafs.cluster._apt_packages:
    packages: "{{ _ndb_common_plan.tools }}"
    state: installable
  register: __ndb_common_installable
  retries: 1
  delay: 10
  until: __ndb_common_installable is succeeded
  when: _ndb_common_plan.needs_apt

- name: Check the MySQL APT repository
  ansible.builtin.include_tasks: repository.yml
  when: _ndb_common_plan.needs_repository

- name: Check the key of the MySQL APT repository
  ansible.builtin.include_tasks: check_key.yml
  when: _ndb_common_plan.needs_repository and not _ndb_common_plan.has_valid_key
