---
- name: Resolve the symbolic links in the SQL node's paths
  ansible.builtin.command:
    argv: "{{ ['realpath', '--canonicalize-missing', '--'] + _ndb_sql_plan.apparmor_paths | map(attribute='path') }}"
    expand_argument_vars: false
  register: __ndb_sql_resolved
  changed_when: false
  check_mode: false

# The packaged profile allows only MySQL's default directories
- name: Allow the SQL node's directories in the AppArmor profile of mysqld
  ansible.builtin.blockinfile:
    path: /etc/apparmor.d/local/{{ _ndb_sql_plan.apparmor_profile }}
    block: "{{ _ndb_sql_plan.apparmor_paths
      | lambdafs.cluster._apparmor_rules(__ndb_sql_resolved.stdout_lines) | join('\n') }}"
    marker: "# {mark} of what Ansible manages for ndb-sql.service"
    create: true
    owner: root
    group: root
    mode: "0644"
  register: __ndb_sql_apparmor

# Always reloads, because an interrupted run may have written the file without loading it
- name: Reload the AppArmor profile of mysqld
  ansible.builtin.command:
    argv: [apparmor_parser, --replace, "/etc/apparmor.d/{{ _ndb_sql_plan.apparmor_profile }}"]
  changed_when: __ndb_sql_apparmor is changed
