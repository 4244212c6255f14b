---
# On the control node, after find_host.yml
- name: Generate a job name prefix
  ansible.builtin.import_tasks: name_run.yml

- name: Check that the deployment has something to back up
  ansible.builtin.assert:
    that: __backup_has_zookeeper or __backup_has_ndb
    fail_msg: "Found neither ZooKeeper nor NDB in {{ lambdafs_cluster_name }}, expected one to back up: run site.yml first"
    quiet: true

- name: Check that ZooKeeper and NDB are running
  ansible.builtin.import_tasks: require_servers.yml
  vars:
    __backup_needs_zookeeper: "{{ __backup_has_zookeeper }}"
    __backup_needs_ndb: "{{ __backup_has_ndb }}"

- name: Write the backup
  vars:
    __backup_new_name: "{{ backup_name | lambdafs.cluster._or_empty }}"
    __backup_new_prefix: ""
    __backup_required_secrets: "{{ __backup_generated_secrets }}"
    __backup_saves_ndb: "{{ __backup_has_ndb }}"
  block:
    - name: Start the backup with ZooKeeper's tree
      ansible.builtin.import_tasks: start.yml
    - name: Add settings and secrets
      ansible.builtin.import_tasks: save_state.yml
    - name: Clean up after a killed restore or drill
      ansible.builtin.include_tasks: unstage_abandoned.yml
      when: __backup_has_ndb
    - name: Add the database and seal the backup
      ansible.builtin.import_tasks: finish.yml
  always:
    - name: Remove temporary files, and the backup if it is incomplete
      lambdafs.cluster._backup_set:
        state: cleaned
        store: "{{ __backup_own_store }}"
      when: __backup_started.new is defined

- name: Record the location for runs that omit it
  ansible.builtin.copy:
    content: "{{ __backup_location }}\n"
    dest: "{{ __backup_location_file }}"
    mode: "0600"
  when: backup_location is truthy

- name: Report the backup
  ansible.builtin.debug:
    msg: "{{ [__backup_encrypted.summary] + ([] if backup_passphrase else [__backup_passphrase_hint]) }}"
  when: not ansible_check_mode

- name: Remove expired backups
  lambdafs.cluster._backup_set:
    state: pruned
    store: "{{ __backup_own_store }}"
    new: "{{ __backup_started.new }}"
    keep: "{{ backup_keep | lambdafs.cluster._or_empty }}"
    keep_days: "{{ backup_keep_days }}"
