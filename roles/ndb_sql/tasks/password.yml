---
- name: Check whether an SQL node was configured before
  ansible.builtin.stat:
    path: /etc/systemd/system/ndb-sql.service
    get_checksum: false
  connection: ssh
  delegate_to: "{{ item }}"
  loop: "{{ __lambdafs_ndb_managers + __lambdafs_ndb_sql_vms }}"
  register: __ndb_sql_existing_units
  when: confirm_new_password | default('') != lambdafs_cluster_name

- name: Check that the database has no password yet
  ansible.builtin.assert:
    that: __ndb_sql_existing_units.results | map(attribute='stat.exists', default=true) | select | length == 0
    fail_msg: >-
      The database of {{ lambdafs_cluster_name }} is already set up, but {{ __lambdafs_ndb_password_file }} is missing and
      lambdafs_ndb_password is empty; expected its password. Copy {{ __lambdafs_state_dir }} from the control node that created
      the deployment, set lambdafs_state_store to parameter_store if that node does, or get the state from a backup with
      playbooks/restore.yml --tags state. To replace the password instead, add
      -e confirm_new_password={{ lambdafs_cluster_name }}.
    quiet: true
  when: __ndb_sql_existing_units is not skipped

- name: Create the state directory
  ansible.builtin.file:
    path: "{{ __lambdafs_state_dir }}"
    state: directory
    mode: "{{ omit if __lambdafs_state_dir is directory else '0700' }}"

- name: Generate the database password if there is none
  ansible.builtin.copy:
    content: "{{ __lambdafs_new_password }}"
    dest: "{{ __lambdafs_ndb_password_file }}"
    force: false
    mode: "0600"
  no_log: true
  diff: false

- name: Save the password to the shared state before it is used
  ansible.builtin.import_role:
    name: lambdafs.cluster.state
    tasks_from: save.yml
