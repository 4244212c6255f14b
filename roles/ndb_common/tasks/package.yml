---
- name: Install gpg and python3-debian
  ansible.builtin.apt:
    name: [gpg, python3-debian]
    install_recommends: false
    update_cache: true
    cache_valid_time: 3600
    lock_timeout: 300

- name: Add the MySQL repository key
  ansible.builtin.include_tasks: apt_key.yml
  vars:
    __ndb_common_new_repository: true

- name: Add the MySQL APT repository
  ansible.builtin.deb822_repository:
    name: mysql
    uris: "{{ ndb_common_apt_repository }}/{{ _ndb_common_server.distribution }}"
    suites: "{{ _ndb_common_server.codename }}"
    components: "{{ ndb_common_apt_component }}"
    signed_by: "{{ __ndb_common_keyring }}"
  when: not ansible_check_mode

- name: Mask mysql.service so that the packages do not start it
  ansible.builtin.file:
    src: /dev/null
    dest: /etc/systemd/system/mysql.service
    state: link

- name: Install the NDB packages
  ansible.builtin.apt:
    name: "{{ _ndb_common_server.missing | map('extract', __ndb_common_package_of) }}"
    install_recommends: false
    update_cache: true
    lock_timeout: 300
  register: __ndb_common_packages
  retries: 3
  delay: 10
  until: __ndb_common_packages is succeeded
  when: not ansible_check_mode
