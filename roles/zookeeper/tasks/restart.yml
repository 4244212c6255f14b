---
# Restarts the servers that need it and changes nothing else
- name: Plan the ZooKeeper server
  ansible.builtin.import_tasks: plan.yml

- name: Record whether the server needs a restart
  ansible.builtin.set_fact:
    __zookeeper_restart_pending: "{{ _zookeeper_plan.server.restart_reasons | length > 0 }}"

- name: Restart the servers one at a time, the leader last
  ansible.builtin.include_tasks: rolling_restart.yml
  run_once: true
