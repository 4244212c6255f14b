---
- name: End the run if a host has failed
  ansible.builtin.assert:
    that: ansible_play_hosts_all | difference(ansible_play_hosts) | length == 0
    fail_msg: >-
      {{ ansible_play_hosts_all | difference(ansible_play_hosts) | join(', ') }} failed above,
      expected no failure: fix that and run the playbook again
    quiet: true
  run_once: true
