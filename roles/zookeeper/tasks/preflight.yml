---
- name: Check that the hosts form a valid ensemble
  ansible.builtin.assert:
    that: __zookeeper_servers | lambdafs.cluster.zookeeper_problems | length == 0
    fail_msg: "{{ __zookeeper_servers | lambdafs.cluster.zookeeper_problems | join('; ') }}"
    quiet: true
  run_once: true

- name: Validate the ZooKeeper settings
  ansible.builtin.assert:
    that: __zookeeper_failed_checks | length == 0
    fail_msg: "{{ __zookeeper_failed_checks | join('; ') }}"
    quiet: true
  vars:
    __zookeeper_failed_checks: "{{ __zookeeper_checks | rejectattr('ok') | map(attribute='message') }}"
    __zookeeper_checks:
      - ok: "{{ __zookeeper_method != 'archive' or zookeeper_archive is match('.+-bin\\.tar\\.gz$') }}"
        message: >-
          zookeeper_archive is '{{ zookeeper_archive }}', expected the URL or path of apache-zookeeper-VERSION-bin.tar.gz
      - ok: "{{ __zookeeper_method != 'archive' or zookeeper_archive_checksum is match('[0-9a-f]{128}$') }}"
        message: >-
          zookeeper_archive_checksum is '{{ zookeeper_archive_checksum }}', expected the archive's SHA-512 in 128 digits
      - ok: "{{ __zookeeper_reserved_settings | length == 0 }}"
        message: >-
          zookeeper_extra_settings holds {{ __zookeeper_reserved_settings | join(', ') }},
          expected none of these: the role derives them from the inventory and its own settings
      - ok: "{{ __zookeeper_needed_words | difference(zookeeper_four_letter_words) | length == 0 }}"
        message: >-
          zookeeper_four_letter_words lacks {{ __zookeeper_needed_words | difference(zookeeper_four_letter_words)
          | join(', ') }}, expected conf, mntr and srvr: the health checks use them
  run_once: true

- name: Gather ZooKeeper server state
  ansible.builtin.import_tasks: inspect.yml
  vars:
    __zookeeper_compares_config: true

- name: Determine the version of the distribution's ZooKeeper package
  ansible.builtin.include_tasks: package_lists.yml
  when: __zookeeper_package_unknown

- name: Check that the host can run ZooKeeper
  ansible.builtin.assert:
    that: __zookeeper_failed_checks | length == 0
    fail_msg: "{{ inventory_hostname }}: {{ __zookeeper_failed_checks | join('; ') }}"
    quiet: true
  vars:
    __zookeeper_failed_checks: "{{ __zookeeper_checks | rejectattr('ok') | map(attribute='message') }}"
    __zookeeper_checks:
      - ok: "{{ __zookeeper_missing_packages | length == 0 or _zookeeper_server.apt }}"
        message: >-
          {{ __zookeeper_missing_packages | join(', ') }} missing and no apt-get found,
          expected Debian or Ubuntu, or an image that has them
      - ok: "{{ _zookeeper_server.version | length == 0 or _zookeeper_server.version is version('3.5', '>=') }}"
        message: >-
          {{ "the distribution's package" if _zookeeper_server.method == 'package' else _zookeeper_server.home }} is
          ZooKeeper {{ _zookeeper_server.version }}, expected 3.5 or newer, since older versions cannot change their members:
          set zookeeper_install_method to archive, and zookeeper_archive and zookeeper_archive_checksum to Apache's
          archive, or use Ubuntu 24.04 or Debian 12
      - ok: >-
          {{ _zookeeper_server.method != 'preinstalled' or _zookeeper_server.installed
             or _zookeeper_server.version | length > 0 }}
        message: >-
          no ZooKeeper found in {{ zookeeper_preinstalled_home }}/lib, expected one: choose another zookeeper_install_method
      - ok: "{{ zookeeper_heap_mb | int < _zookeeper_server.memory_mb }}"
        message: >-
          zookeeper_heap_mb is {{ zookeeper_heap_mb }}, expected less than the VM's {{ _zookeeper_server.memory_mb }} MiB
      - ok: "{{ not _zookeeper_server.data.logs_alone or __zookeeper_trust_empty in zookeeper_jvm_options }}"
        message: >-
          {{ zookeeper_data_log_dir }} holds transactions without a snapshot, as ZooKeeper 3.4 leaves them; expected one, since
          newer servers do not start without it: set zookeeper_jvm_options to [{{ __zookeeper_trust_empty }}] for one run
      - ok: "{{ zookeeper_stop_foreign_server | bool or _zookeeper_server.foreign_pids | length == 0 }}"
        message: >-
          a ZooKeeper server that zookeeper.service did not start runs as process
          {{ _zookeeper_server.foreign_pids | join(', ') }}: stop it, or set zookeeper_stop_foreign_server to have it stopped
