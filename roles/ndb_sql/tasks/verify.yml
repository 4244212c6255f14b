---
- name: Verify the databases
  tags: [ndb, health]
  block:
    # A server that fails at every start joins the cluster for a moment, and can pass the check of the nodes
    - name: Write, read and delete a test row with the file system account
      lambdafs.cluster._ndb_sql_probe:
        login_host: "{{ (_ndb_common_own | selectattr('kind', '==', 'sql') | first).host }}"
        login_port: "{{ ndb_sql_port }}"
        login_user: "{{ ndb_sql_user }}"
        login_password: "{{ ndb_sql_password }}"
        login_ca: "{{ ndb_sql_tls_ca or omit }}"
        data_dir: "{{ ndb_sql_data_dir }}"
        database: "{{ item }}"
        patience: "{{ ndb_sql_verify_timeout }}"
      loop: "{{ _ndb_sql_databases }}"
      loop_control:
        break_when: __ndb_sql_probe.msg is defined
      register: __ndb_sql_probe
      failed_when: false # the next task reports a failure

    - name: Report why the test of the database failed
      lambdafs.cluster._failed_wait:
        unit: ndb-sql
        failure: "{{ __ndb_sql_probe.results | last | lambdafs.cluster._failure_text }}"
      when: (__ndb_sql_probe.results | last).msg is defined

    - name: Query the schema
      lambdafs.cluster.ndb_schema_info:
        login_socket: "{{ ndb_sql_socket }}"
        database: "{{ item }}"
        deployments: "{{ ndb_sql_deployments }}"
        count_rows: false
      loop: "{{ _ndb_sql_databases }}"
      register: __ndb_sql_verified
      run_once: true
      when: not ansible_check_mode

    - name: Check that every table matches the schema
      ansible.builtin.assert:
        that: __ndb_sql_schema_problems | length == 0
        fail_msg: >-
          database {{ item }}: {{ __ndb_sql_schema_problems | join('; ') }}; expected version
          {{ __ndb_sql_schema.version_wanted }} for {{ ndb_sql_deployments }} deployments: run the configure stage
        quiet: true
      vars:
        __ndb_sql_schema: "{{ __ndb_sql_verified.results | selectattr('item', '==', item) | first }}"
        __ndb_sql_schema_problems: "{{ __ndb_sql_schema | lambdafs.cluster._ndb_schema_problems }}"
      loop: "{{ _ndb_sql_databases }}"
      run_once: true
      when: not ansible_check_mode
