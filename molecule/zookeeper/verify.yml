---
- name: The ensemble serves requests
  ansible.builtin.import_playbook: verify/smoke_test.yml

- name: The ensemble survives the loss of its leader
  ansible.builtin.import_playbook: verify/leader_killed.yml

- name: Settings are rolled out
  ansible.builtin.import_playbook: verify/rolling_restart.yml

- name: Upgrades leave the servers running
  ansible.builtin.import_playbook: verify/upgrade.yml

- name: Invalid requests are rejected
  ansible.builtin.import_playbook: verify/rejected.yml

- name: ZooKeeper also runs from Apache's archive
  ansible.builtin.import_playbook: verify/archive.yml

- name: Nothing else has failed
  ansible.builtin.import_playbook: ../resources/journals.yml
  vars:
    failing_units: [zookeeper]
