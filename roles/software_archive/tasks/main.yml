---
- name: Verify a local archive
  ansible.builtin.include_tasks: verify.yml
  when: not __software_archive_is_url

- name: Transfer and unpack the archive
  ansible.builtin.import_tasks: unpack.yml
