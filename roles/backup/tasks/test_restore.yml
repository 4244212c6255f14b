---
# Starts all data nodes, then waits for each
- name: Test ndb_restore on the staged parts
  lambdafs.cluster.ndb_restore_part:
    state: rehearsed
    id: "{{ _backup_source.ndb.id }}"
    data_dir: "{{ item.1.data_dir }}"
    files: "{{ item.1.files }}"
    program: "{{ hostvars[item.1.host].__backup_program }}"
    connectstring: "{{ __backup_sql.connectstring }}"
    job: "{{ __backup_run }}-rehearse"
    wait: "{{ item.0 }}"
  connection: ssh
  delegate_to: "{{ item.1.host }}"
  become: true
  loop: "{{ [false, true] | product(_backup_source.shares) }}"
  loop_control:
    label: "{{ item.1.host }}"
