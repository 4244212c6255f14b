---
# Runs on the control node after find_host.yml, and checks all that can be known before the first change
- name: Generate a job name prefix
  ansible.builtin.import_tasks: name_run.yml

- name: Open the backup
  ansible.builtin.import_tasks: open.yml

- name: Check that the backup has the deployment's database
  ansible.builtin.assert:
    that: _backup_source.ndb | length > 0 or (not __backup_is_drill and (_backup_source.format > 1 or not __backup_has_ndb))
    fail_msg: "{{ _backup_source.name }} holds no database, expected one: choose another with -e backup_name=NAME"
    quiet: true

- name: Check that the deployment has the tiers of the backup
  ansible.builtin.import_tasks: require_servers.yml
  vars:
    __backup_needs_zookeeper: "{{ __backup_restores_znodes }}"
    __backup_needs_ndb: "{{ _backup_source.ndb | length > 0 }}"

- name: Check the database
  ansible.builtin.include_tasks: check_database.yml
  when: _backup_source.ndb | length > 0

- name: Check ZooKeeper's tree
  ansible.builtin.include_tasks: check_znodes.yml
  when: __backup_restores_znodes

- name: Check that the restore is confirmed
  ansible.builtin.assert:
    that: backup_confirm_restore == lambdafs_cluster_name or not __backup_replaces_data
    fail_msg: >-
      Nothing was changed: the confirmation is '{{ backup_confirm_restore }}', expected the name of the deployment.
      {{ _backup_source.name }} would replace the rows in {{ __backup_target.filled | length }} tables
      ({{ __backup_target.filled | join(', ') | truncate(120) }}) and {{ __backup_tree.overwritten | default([]) | length }}
      znodes of {{ lambdafs_cluster_name }}. To restore it, add -e confirm_restore={{ lambdafs_cluster_name }}
    quiet: true
  when: not __backup_is_drill

- name: Record that the backup can be restored
  lambdafs.cluster._guard:
    name: restore check
    state: passed
