---
- name: Configure the MySQL APT repository, disabled unless a package is needed from it
  ansible.builtin.deb822_repository:
    name: mysql
    uris: "{{ ndb_common_apt_repository }}/{{ _ndb_common_plan.server.distribution }}"
    suites: "{{ _ndb_common_plan.server.codename }}"
    components: "{{ ndb_common_apt_component }}"
    signed_by: "{{ _ndb_common_plan.keyring }}"
    enabled: "{{ omit if _ndb_common_plan.apt.packages else false }}"
  no_log: true # the URL may have a login
