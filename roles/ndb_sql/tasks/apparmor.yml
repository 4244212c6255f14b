---
# The packaged profile allows only MySQL's default directories
- name: Allow the SQL node's directories in the AppArmor profile of mysqld
  ansible.builtin.blockinfile:
    path: /etc/apparmor.d/local/{{ _ndb_common_server.apparmor_profiles.mysqld }}
    block: "{{ lookup('ansible.builtin.template', 'apparmor.j2') }}"
    marker: "# {mark} of what Ansible manages for ndb-sql.service"
    create: true
    owner: root
    group: root
    mode: "0644"
  register: __ndb_sql_apparmor

# Always reloads, because an interrupted run may have written the file without loading it
- name: Reload the AppArmor profile of mysqld
  ansible.builtin.command:
    argv: [apparmor_parser, --replace, "/etc/apparmor.d/{{ _ndb_common_server.apparmor_profiles.mysqld }}"]
  changed_when: __ndb_sql_apparmor is changed
