---
# Runs on localhost:all, for verify.yml and status.yml
- name: Inspect the firewall
  ansible.builtin.import_tasks: firewall_inspect.yml

- name: Collect the problems of the firewall
  ansible.builtin.set_fact:
    _own_hosts_firewall_drift: "{{ __own_hosts_firewalls.values() | map(attribute='drift') | select | flatten }}"
  run_once: true

- name: Check that the firewall admits the deployment and closes its ports
  ansible.builtin.assert:
    that: _own_hosts_firewall_drift | length == 0
    fail_msg: "{{ _own_hosts_firewall_drift | join('\n') }}"
    quiet: true
  run_once: true
  when: __lambdafs_scope.playbook != 'status' # its page lists them
