---
- name: Check that the hosts form a valid NDB cluster
  ansible.builtin.assert:
    that: __ndb_common_problems | length == 0
    fail_msg: "{{ __ndb_common_problems | join('; ') }}"
    quiet: true
  run_once: true

- name: Validate the NDB installation settings
  ansible.builtin.assert:
    that: __ndb_common_failed_checks | length == 0
    fail_msg: "{{ __ndb_common_failed_checks | join('; ') }}"
    quiet: true
  vars:
    __ndb_common_failed_checks: "{{ __ndb_common_checks | rejectattr('ok') | map(attribute='message') }}"
    __ndb_common_checks:
      - ok: "{{ ndb_common_install_method != 'archive' or ndb_common_archive is match('.+\\.tar\\.gz$') }}"
        message: >-
          ndb_common_archive is '{{ ndb_common_archive }}', expected the URL or path of mysql-cluster-VERSION-PLATFORM.tar.gz
      - ok: "{{ ndb_common_archive | length == 0 or ndb_common_archive_checksum is match('[0-9a-f]{64}$') }}"
        message: >-
          ndb_common_archive_checksum is '{{ ndb_common_archive_checksum }}', expected the archive's SHA-256 in 64 digits
      - ok: "{{ ndb_common_apt_key_fingerprint is match('[0-9A-F]{40}$') }}"
        message: >-
          ndb_common_apt_key_fingerprint is '{{ ndb_common_apt_key_fingerprint }}', expected 40 digits of 0-9 and A-F
  run_once: true

- name: Gather NDB host state
  ansible.builtin.import_tasks: inspect.yml

- name: Check that the host supports the installation method
  ansible.builtin.assert:
    that: __ndb_common_failed_checks | length == 0
    fail_msg: "{{ inventory_hostname }}: {{ __ndb_common_failed_checks | join('; ') }}"
    quiet: true
  vars:
    __ndb_common_failed_checks: "{{ __ndb_common_checks | rejectattr('ok') | map(attribute='message') }}"
    __ndb_common_checks:
      - ok: "{{ _ndb_common_server.method != 'preinstalled' or _ndb_common_server.missing | length == 0 }}"
        message: >-
          {{ _ndb_common_server.missing | join(', ') }} found neither in {{ ndb_common_preinstalled_bin_dir }} nor in
          {{ ndb_common_preinstalled_base_dir }}/bin, expected there: choose another ndb_common_install_method
      - ok: "{{ _ndb_common_server.method != 'package' or _ndb_common_server.apt }}"
        message: no apt-get found, expected Debian or Ubuntu, or an archive or image that has NDB

- name: Check the MySQL APT repository
  ansible.builtin.include_tasks: repository.yml
  when: _ndb_common_server.method == 'package' and _ndb_common_server.apt and _ndb_common_server.missing | length > 0
