---
# Runs on the VMs of NDB's management servers and SQL nodes, and leaves the answer of each in __status_ndb_answer
- name: Ask the database
  become: true
  ignore_unreachable: true
  block:
    - name: Look at the SQL node and take over the settings of its role
      ansible.builtin.import_role:
        name: lambdafs.cluster.ndb_sql
        tasks_from: look.yml
        public: true

    - name: Ask the management servers, and the SQL node for memory where one runs
      lambdafs.cluster.ndb_cluster_info:
        connectstring: "{{ __ndb_common_connectstring }}"
        login_socket: "{{ ndb_sql_socket if __status_ndb_serves and __ndb_common_server.pymysql else omit }}"
      register: __status_ndb
      when: not (__ndb_common_server.unreachable | default(false))

    - name: Look at the schema
      lambdafs.cluster.ndb_schema_info:
        login_socket: "{{ ndb_sql_socket }}"
        database: "{{ ndb_sql_database }}"
        deployments: "{{ ndb_sql_deployments }}"
        count_rows: false
      register: __status_schema
      when: __status_ndb_serves

    - name: Look at the file systems
      lambdafs.cluster.hopsfs_namespace_info:
        login_socket: "{{ ndb_sql_socket }}"
        database: "{{ item }}"
      loop: "{{ __ndb_sql_databases }}"
      register: __status_namespaces
      when: __status_ndb_serves
  rescue:
    - name: Keep the reason for the page
      ansible.builtin.set_fact:
        __status_ndb_problem: "{{ ansible_failed_task.name }}: {{ ansible_failed_result.msg | default('failed') }}"

- name: Keep the answer for the page
  ansible.builtin.set_fact:
    __status_ndb_answer: "{{ __status_ndb_view }}"
