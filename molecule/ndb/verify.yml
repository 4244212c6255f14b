---
- name: The cluster serves requests
  ansible.builtin.import_playbook: verify/smoke_test.yml

- name: A writer runs during the remaining tests
  ansible.builtin.import_playbook: verify/writer.yml

- name: A data node may die while the schema is loaded
  ansible.builtin.import_playbook: verify/schema_load.yml

- name: All nodes may stop together
  ansible.builtin.import_playbook: verify/stopped_together.yml

- name: All VMs may be shut down together
  ansible.builtin.import_playbook: verify/shut_down_together.yml

- name: The management server may lose its disk
  ansible.builtin.import_playbook: verify/manager_lost.yml

- name: Data nodes are restarted one at a time
  ansible.builtin.import_playbook: verify/rolling_restart.yml

- name: A data node and the management server may die during the restart
  ansible.builtin.import_playbook: verify/restart_killed.yml

- name: Lost data is not replaced
  ansible.builtin.import_playbook: verify/data_lost.yml

- name: Nothing else has failed
  ansible.builtin.import_playbook: ../resources/journals.yml
  vars:
    failing_units: [ndb-datanode, ndb-mgmd]
