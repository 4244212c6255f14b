---
- name: Fetch the release file of the MySQL APT repository
  lambdafs.cluster._download:
    url: "{{ __ndb_common_suite_url }}/InRelease"
    setting: ndb_common_apt_repository
  register: __ndb_common_release
  retries: 3
  delay: 5
  until: __ndb_common_release is succeeded

- name: Check that the MySQL APT repository has packages for this host
  ansible.builtin.assert:
    that: __ndb_common_wanted | difference(__ndb_common_found) | length == 0
    fail_msg: >-
      {{ inventory_hostname }}: MySQL's repository has {{ __ndb_common_found | join(', ') or 'nothing' }} for
      {{ __ndb_common_host.distribution }} {{ __ndb_common_host.codename }}, expected
      {{ __ndb_common_wanted | join(' and ') }}: set ndb_common_archive and ndb_common_archive_checksum to Oracle's archive
      for this architecture, or choose another image or instance type
    quiet: true
  vars:
    __ndb_common_wanted: ["{{ __ndb_common_host.architecture }}", "{{ ndb_common_apt_component }}"]
    # The fields Architectures and Components of the release file
    __ndb_common_found: >-
      {{ __ndb_common_release.content | default('') | regex_findall('^(?:Architectures|Components):(.*)', multiline=true)
         | map('split') | flatten }}

- name: Fetch the package index of the MySQL APT repository
  lambdafs.cluster._download:
    url: "{{ __ndb_common_suite_url }}/{{ ndb_common_apt_component }}/binary-{{ __ndb_common_host.architecture }}/Packages"
    setting: ndb_common_apt_repository
  register: __ndb_common_index
  retries: 3
  delay: 5
  until: __ndb_common_index is succeeded

- name: Check that the MySQL APT repository has the NDB version
  ansible.builtin.assert:
    that: __ndb_common_problems | length == 0
    fail_msg: "{{ __ndb_common_problems | join('\n') }}"
    quiet: true
  vars:
    __ndb_common_problems: >-
      {{ __ndb_common_apt | lambdafs.cluster._ndb_version_problems(__ndb_common_index.content | default('')) }}
