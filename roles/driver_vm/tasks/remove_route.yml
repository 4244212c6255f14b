---
- name: Remove the routing rule
  ansible.builtin.systemd_service:
    name: "{{ __driver_vm_route_unit }}"
    enabled: false
    state: stopped

- name: Delete the unit of the routing rule
  ansible.builtin.file:
    path: /etc/systemd/system/{{ __driver_vm_route_unit }}
    state: absent

- name: Unload the unit of the routing rule
  ansible.builtin.systemd_service:
    daemon_reload: true
  when: not ansible_check_mode
