---
# On localhost:all, before site.yml installs a tier
- name: Test the connections between the hosts
  when: inventory_hostname in _own_hosts_plan.connections
  vars:
    __own_hosts_test: "{{ _own_hosts_plan.connections[inventory_hostname] }}"
  block:
    - name: Listen on the ports of the new tiers
      lambdafs.cluster._own_host_ports:
        state: listening
        address: "{{ __lambdafs_host.address }}"
        ports: "{{ __own_hosts_test.listen }}"
      register: __own_hosts_listening

    - name: Connect to the other hosts
      lambdafs.cluster._own_host_ports:
        state: connected
        address: "{{ __lambdafs_host.address }}"
        targets: "{{ __own_hosts_test.targets }}"
      register: __own_hosts_connected

    - name: Close the ports
      lambdafs.cluster._own_host_ports:
        state: closed
        address: "{{ __lambdafs_host.address }}"
      register: __own_hosts_closed

- name: Check that no firewall blocks the cluster's ports
  ansible.builtin.assert:
    that: __own_hosts_blocked | length == 0
    fail_msg: "{{ __own_hosts_blocked | join('\n') }}"
    quiet: true
  vars:
    __own_hosts_blocked: >-
      {{ _own_hosts_plan.connections | list
         | lambdafs.cluster._host_variables(hostvars, {
             'listening': '__own_hosts_listening', 'connected': '__own_hosts_connected', 'closed': '__own_hosts_closed'})
         | lambdafs.cluster._firewall_problems }}
  run_once: true
