---
- name: Write the unit of the routing rule
  lambdafs.cluster._vm_files:
    record: true
    files:
      - path: /etc/systemd/system/{{ __driver_vm_route_unit }}
        content: "{{ lookup('ansible.builtin.template', 'lambdafs-client-route.service.j2') }}"
        mode: "0644"

- name: Add the routing rule, now and at boot
  ansible.builtin.systemd_service:
    name: "{{ __driver_vm_route_unit }}"
    daemon_reload: true
    enabled: true
    state: restarted
  when: not ansible_check_mode or _driver_vm_plan.found.routed_address | length > 0

- name: Read the address that λFS's client announces
  ansible.builtin.import_tasks: inspect.yml
  vars:
    __driver_vm_earlier_plan: {}

- name: Check that λFS's client announces the private IP address
  ansible.builtin.assert:
    that: ansible_check_mode or _driver_vm_plan.found.announced_address == _driver_vm_plan.routed
    fail_msg: >-
      {{ inventory_hostname }}: λFS's client announces {{ _driver_vm_plan.found.announced_address }} despite the routing rule,
      expected {{ _driver_vm_plan.routed }}: find the rule that precedes it with ip rule, or remove driver_vm_announce_private_ip
    quiet: true
