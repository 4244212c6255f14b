---
# The writer keeps running: every row that was acknowledged so far, and a few more, must be in the table
- name: Read the acknowledged rows
  ansible.builtin.command:
    argv: [tail, --lines=1, /var/tmp/acknowledged]
  register: acknowledged
  changed_when: false

- name: Extend the range of rows to check
  ansible.builtin.set_fact:
    acknowledged_rows: "{{ acknowledged.stdout | int + 100 }}"

- name: Wait for the writer to make progress
  ansible.builtin.wait_for:
    path: /var/tmp/acknowledged
    search_regex: '\n{{ acknowledged_rows }}\n'
    timeout: 1200

- name: Count these rows
  ansible.mysql.mysql_query:
    login_unix_socket: /run/lambdafs-mysqld/mysqld.sock
    query: SELECT COUNT(*) AS number FROM vanilla_hopsfs.written WHERE id <= %s
    positional_args: ["{{ acknowledged_rows }}"]
  register: kept
  retries: 60
  delay: 2
  until: kept is succeeded

- name: Check that every acknowledged row exists
  ansible.builtin.assert:
    that: kept.query_result[0][0].number == acknowledged_rows | int
    fail_msg: "{{ kept.query_result[0][0].number }} rows in the table, expected {{ acknowledged_rows }}"
