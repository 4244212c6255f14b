---
- name: Wait for the socket of the SQL node
  ansible.builtin.wait_for:
    path: "{{ deployment_metrics_ndb_sql_socket }}"
    timeout: 30
    msg: >-
      Found no {{ deployment_metrics_ndb_sql_socket }}, expected a running SQL node: run site.yml --tags ndb to start it

# auth_socket authenticates by operating system user, so there is no password
- name: Create a MySQL account with read access to ndbinfo
  action: "{{ 'mysql_user' | lambdafs.cluster._mysql_module }}"
  args:
    login_unix_socket: "{{ deployment_metrics_ndb_sql_socket }}"
    name: "{{ __deployment_metrics_account }}"
    host: localhost
    plugin: auth_socket
    priv: "ndbinfo.*:SELECT"
    column_case_sensitive: true

- name: Write the SQL exporter's queries
  ansible.builtin.template:
    src: sql-exporter.yml.j2
    dest: /etc/prometheus-sql-exporter.yml
    owner: root
    group: root
    mode: "0644"
  register: __deployment_metrics_queries

- name: Restart the SQL exporter
  ansible.builtin.systemd_service:
    name: prometheus-sql-exporter
    state: restarted
  when: __deployment_metrics_queries is changed and not ansible_check_mode
