---
- name: The cluster serves requests
  hosts: ndb_sql
  gather_facts: false
  tasks:
    - name: Query the cluster status
      lambdafs.cluster.ndb_cluster_info:
        connectstring: "{{ ndb_cluster }}"
      register: cluster

    - name: Check the nodes
      ansible.builtin.assert:
        that:
          - cluster.nodes | selectattr('kind', '==', 'datanode') | map(attribute='state') | list == ['started', 'started']
          - "cluster.node_groups == {'0': [3, 4]}"
          - (cluster.nodes | selectattr('id', '==', 145) | first).connected

    - name: Create an NDB table as the administrator
      ansible.mysql.mysql_query:
        login_unix_socket: /run/lambdafs-mysqld/mysqld.sock
        query:
          - CREATE DATABASE IF NOT EXISTS vanilla_hopsfs
          - CREATE TABLE IF NOT EXISTS vanilla_hopsfs.probe (id INT PRIMARY KEY) ENGINE = ndbcluster

    - name: Use the table as the file systems' user
      ansible.builtin.command:
        argv: [python3, -c, "{{ program }}"]
        stdin: "{{ lambdafs_ndb_password }}"
      vars:
        program: |
          import sys, pymysql
          login = dict(host="10.78.0.30", user="hops", password=sys.stdin.read().rstrip("\n"), database="vanilla_hopsfs")
          db = pymysql.connect(ssl={"check_hostname": False}, **login)
          cursor = db.cursor()
          cursor.execute("INSERT INTO probe VALUES (1)")
          cursor.execute("TRUNCATE probe")
          cursor.execute("SELECT DISTINCT node_id FROM ndbinfo.memoryusage ORDER BY node_id")
          print("memory of", *[row[0] for row in cursor.fetchall()])
          for refused in ("CREATE TABLE other (id INT)", "SELECT user FROM mysql.user"):
              try:
                  cursor.execute(refused)
              except pymysql.MySQLError as error:
                  print(refused, error.args[0])
          try:
              pymysql.connect(ssl_disabled=True, **login)
          except pymysql.MySQLError as error:
              print("without TLS", error.args[0])
      register: used
      changed_when: true
      no_log: true

    - name: Check the user's privileges
      ansible.builtin.assert:
        that: >-
          used.stdout_lines == ['memory of 3 4', 'CREATE TABLE other (id INT) 1142', 'SELECT user FROM mysql.user 1142',
          'without TLS 1045']

    - name: Search the configuration, logs and journal for the password
      ansible.builtin.command:
        argv: [grep, --recursive, --files-with-matches, "{{ lambdafs_ndb_password }}", /etc, /var/log, /run]
      register: leaks
      changed_when: false
      failed_when: leaks.rc != 1
      no_log: true
