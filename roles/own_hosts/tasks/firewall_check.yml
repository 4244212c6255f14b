---
# Runs on localhost:all, before site.yml changes a host
- name: Inspect the firewall
  ansible.builtin.import_tasks: firewall_inspect.yml

- name: Check that the firewall locks out no connected client
  ansible.builtin.assert:
    that: __own_hosts_problems | length == 0
    fail_msg: "{{ __own_hosts_problems | join('\n') }}"
    quiet: true
  vars:
    __own_hosts_problems: "{{ __own_hosts_firewalls.values() | map(attribute='problems') | select | flatten }}"
  run_once: true
