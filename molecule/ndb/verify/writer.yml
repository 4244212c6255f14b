---
- name: Start a continuous writer
  hosts: ndb_sql
  gather_facts: false
  tasks:
    - name: Copy the writer
      ansible.builtin.copy:
        src: writer.py
        dest: /usr/local/bin/writer.py
        mode: "0755"

    - name: Create the writer's table
      ansible.mysql.mysql_query:
        login_unix_socket: /run/lambdafs-mysqld/mysqld.sock
        query:
          - CREATE DATABASE IF NOT EXISTS vanilla_hopsfs
          - DROP TABLE IF EXISTS vanilla_hopsfs.written
          - CREATE TABLE vanilla_hopsfs.written (id INT PRIMARY KEY) ENGINE = ndbcluster

    - name: Start the writer
      ansible.builtin.command:
        argv:
          - systemd-run
          - --unit=writer
          - --collect
          - /usr/local/bin/writer.py
          - /run/lambdafs-mysqld/mysqld.sock
          - /var/tmp/acknowledged
      changed_when: true

    - name: Wait for the first write
      ansible.builtin.wait_for:
        path: /var/tmp/acknowledged
        search_regex: "\n100\n"
        timeout: 600
