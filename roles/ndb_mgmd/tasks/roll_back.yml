---
# Runs in a play on other hosts, and sets the fact ndb_mgmd_undone_changes on them
- name: Restore the previous data node parameters on the management servers
  lambdafs.cluster._ndb_config_rollback:
    path: "{{ hostvars[item.name].ndb_mgmd_conf_dir | default(ndb_mgmd_conf_dir) }}/config.ini"
    host: "{{ item.host }}"
    port: "{{ ndb_common_mgmd_port }}"
    owner: "{{ ndb_common_user }}"
    group: "{{ ndb_common_group }}"
  register: __ndb_mgmd_restored
  delegate_to: "{{ item.name }}"
  loop: "{{ _ndb_common_nodes | selectattr('kind', '==', 'mgmd') }}"
  loop_control:
    label: "{{ item.name }}"
  run_once: true

- name: Save a copy of the configuration
  ansible.builtin.import_tasks: save_config.yml
  vars:
    __ndb_mgmd_content: "{{ __ndb_mgmd_restored.results[0].content }}"

- name: Record the changes that were undone
  ansible.builtin.set_fact:
    ndb_mgmd_undone_changes: "{{ __ndb_mgmd_restored.results | map(attribute='undone') | flatten | unique }}"
