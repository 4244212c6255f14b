---
# Runs on the VMs of the NDB management servers and SQL nodes, and stores each result in __status_ndb_answer
- name: Query the NDB status
  become: true
  ignore_unreachable: true
  block:
    - name: Inspect the SQL node and load the ndb_sql variables
      ansible.builtin.import_role:
        name: lambdafs.cluster.ndb_sql
        tasks_from: inspect.yml
        public: true

    - name: Query the state and memory usage of the NDB nodes
      lambdafs.cluster.ndb_cluster_info:
        connectstring: "{{ _ndb_common_connectstring }}"
        login_socket: "{{ ndb_sql_socket if __status_ndb_serves and _ndb_sql_plan.server.pymysql else omit }}"
      register: __status_ndb
      when: not (_ndb_sql_plan.unreachable | default(false))

    - name: Inspect the metadata schema
      lambdafs.cluster.ndb_schema_info:
        login_socket: "{{ ndb_sql_socket }}"
        database: "{{ ndb_sql_database }}"
        deployments: "{{ ndb_sql_deployments }}"
        count_rows: false
      register: __status_schema
      when: __status_ndb_serves

    - name: Inspect the file system namespaces
      lambdafs.cluster._hopsfs_namespace_info:
        login_socket: "{{ ndb_sql_socket }}"
        database: "{{ item }}"
      loop: "{{ _ndb_sql_databases }}"
      register: __status_namespaces
      when: __status_ndb_serves
  rescue:
    - name: Record why the NDB query failed
      ansible.builtin.set_fact:
        __status_ndb_problem: "{{ ansible_failed_task.name }}: {{ ansible_failed_result | lambdafs.cluster._failure_text }}"

- name: Store the NDB status for the report
  ansible.builtin.set_fact:
    __status_ndb_answer:
      name: "{{ inventory_hostname }}"
      problem: >-
        {{ __status_ndb_problem
           | default('no SSH: ' ~ _ndb_sql_plan.msg | regex_replace('^Task failed: ', '')
                     if _ndb_sql_plan.unreachable | default(false) else '') }}
      nodes: "{{ __status_ndb.nodes | default([]) }}"
      schema: >-
        {{ __status_schema | default({})
           | lambdafs.cluster._status_schema(__status_namespaces.results | default([]), __status_schema_settings) }}
  vars:
    __status_schema_settings:
      database: "{{ ndb_sql_database }}"
      deployments: "{{ ndb_sql_deployments | int }}"
      file_systems: {λFS: "{{ lambdafs_ndb_database }}", HopsFS: "{{ lambdafs_hopsfs_database }}"}
      drivers: {λFS: "{{ groups.driver_lambdafs | default([]) }}", HopsFS: "{{ groups.driver_hopsfs | default([]) }}"}
