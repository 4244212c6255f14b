---
- name: Look at this VM as it is now
  ansible.builtin.import_tasks: look_vm.yml

- name: Guard the data
  ansible.builtin.import_tasks: guard.yml

- name: Enable the node, and start it unless it is new in an established cluster
  ansible.builtin.systemd_service:
    name: ndb-datanode.service
    daemon_reload: true
    enabled: true
    state: "{{ omit if __ndb_datanode_is_newcomer else 'started' }}"
  when:
    - not __ndb_datanode_service.settled
    - not ansible_check_mode or __ndb_datanode_service.loaded
