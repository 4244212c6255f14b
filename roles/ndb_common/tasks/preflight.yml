---
- name: Validate the NDB hosts and the installation settings
  ansible.builtin.assert:
    that: __ndb_common_problems | length == 0
    fail_msg: "{{ __ndb_common_problems | join('\n') }}"
    quiet: true
  vars:
    __ndb_common_problems: >-
      {{ __lambdafs_blank_problems
         or _ndb_common_nodes | lambdafs.cluster.ndb_problems(ndb_common_replicas | int, ndb_common_shared_arbitrator | bool)
         + ndb_common_install_method | lambdafs.cluster._ndb_install_problems(
             __ndb_common_archive, ndb_common_archive_checksum | lambdafs.cluster._or_empty, ndb_common_apt_key_fingerprint) }}
  run_once: true

- name: Gather NDB host state
  ansible.builtin.import_tasks: inspect.yml

- name: Check the installation method
  ansible.builtin.import_tasks: check_method.yml

- name: Check the MySQL APT repository
  ansible.builtin.include_tasks: repository.yml
  when: _ndb_common_server.method == 'package' and _ndb_common_server.apt and __ndb_common_plan.packages | length > 0
