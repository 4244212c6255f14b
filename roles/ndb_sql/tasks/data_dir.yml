---
- name: Check whether the MySQL data directory is initialized
  ansible.builtin.stat:
    path: "{{ _ndb_sql_plan.server.sql_data_dir }}/mysql.ibd"
    get_checksum: false
    get_mime: false
    get_attributes: false
  register: __ndb_sql_data

- name: Initialize the MySQL data directory
  when: not __ndb_sql_data.stat.exists
  block:
    - name: Remove the leftovers of an interrupted initialization
      ansible.builtin.file:
        path: "{{ _ndb_sql_plan.staging }}"
        state: absent

    # Preflight has checked that the directory holds no files. It must go, because only a directory that does not exist yet
    # is recorded for the teardown
    - name: Remove the empty data directory that a teardown has left
      ansible.builtin.command:
        argv: [find, "{{ _ndb_sql_plan.server.sql_data_dir }}", -xdev, -type, d, -user, "{{ ndb_common_user }}", -empty, -delete]
        chdir: / # find returns to its working directory, and root may be unable to enter the home directory
        removes: "{{ _ndb_sql_plan.server.sql_data_dir }}"

    - name: Record the data directory for the teardown
      lambdafs.cluster._record_paths:
        paths: ["{{ _ndb_sql_plan.server.sql_data_dir }}", "{{ _ndb_sql_plan.staging }}"]

    # Created with its final owner, because the AppArmor profile of MySQL's packages does not let mysqld change the owner
    - name: Create the staging directory
      lambdafs.cluster._vm_files:
        files:
          - path: "{{ _ndb_sql_plan.staging }}"
            state: directory
            owner: "{{ _ndb_sql_plan.owner.owner }}"
            group: "{{ _ndb_sql_plan.owner.group }}"
            mode: "0750"

    # MySQL's root has no password until the first start switches it to socket authentication. No client can connect before that
    - name: Initialize a MySQL data directory in a staging directory
      ansible.builtin.command:
        argv:
          - "{{ _ndb_sql_plan.server.paths.mysqld }}"
          - --no-defaults
          - --initialize-insecure
          - --user={{ ndb_common_user }}
          - --basedir={{ _ndb_sql_plan.server.base_dir }}
          - --datadir={{ _ndb_sql_plan.staging }}
        creates: "{{ _ndb_sql_plan.server.sql_data_dir }}"

    - name: Move the initialized data directory into place
      ansible.builtin.command:
        argv: [mv, --no-target-directory, "{{ _ndb_sql_plan.staging }}", "{{ _ndb_sql_plan.server.sql_data_dir }}"]
        creates: "{{ _ndb_sql_plan.server.sql_data_dir }}"
