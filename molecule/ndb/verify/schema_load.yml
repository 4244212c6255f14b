---
- name: A data node dies while the schema is loaded
  hosts: ndb_sql
  gather_facts: false
  any_errors_fatal: true
  vars:
    ndb_sql_database: killed_load
    ndb_sql_deployments: 5
    kill_name: schema_load
  tasks:
    - name: Select a database that does not exist
      ansible.mysql.mysql_query:
        login_unix_socket: "{{ ndb_sql_socket }}"
        query: "DROP DATABASE IF EXISTS {{ ndb_sql_database }}"

    - name: Kill a data node once the first tables exist
      ansible.builtin.include_tasks: tasks/kill_when.yml
      vars:
        kill_host: ndb-datanode-a
        kill_unit: ndb-datanode.service
        kill_when: >-
          podman exec --interactive {{ inventory_hostname }} python3 - {{ ndb_sql_socket }} {{ ndb_sql_database }} 5
          < {{ (playbook_dir ~ '/files/await_tables.py') | quote }}

    - name: Load the schema
      ansible.builtin.import_role:
        name: lambdafs.cluster.ndb_sql
        tasks_from: schema.yml

    - name: Check that the data node was killed
      ansible.builtin.include_tasks: tasks/killed.yml

    - name: Count the tables that were created after the kill
      ansible.mysql.mysql_query:
        login_unix_socket: "{{ ndb_sql_socket }}"
        query: >-
          SELECT COUNT(*) AS number FROM information_schema.TABLES
          WHERE TABLE_SCHEMA = %s AND CREATE_TIME > FROM_UNIXTIME(%s)
        positional_args: ["{{ ndb_sql_database }}", "{{ kill_times.schema_load }}"]
      register: made_later

    - name: Load the schema again
      lambdafs.cluster.ndb_schema:
        login_socket: "{{ ndb_sql_socket }}"
        database: "{{ ndb_sql_database }}"
        deployments: "{{ ndb_sql_deployments }}"
      register: again

    - name: Check that the node died during the load and that the load completed
      ansible.builtin.assert:
        that:
          - made_later.query_result[0][0].number > 0
          - again is not changed

    - name: Wait until the data node is back
      lambdafs.cluster.ndb_cluster_info:
        connectstring: "{{ ndb_cluster }}"
        wait_for: started
        timeout: 1200

    - name: Check that nothing was lost
      ansible.builtin.include_tasks: tasks/check_no_data_loss.yml
