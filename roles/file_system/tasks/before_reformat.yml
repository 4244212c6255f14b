---
- name: Require that the drivers are configured before their file system is formatted again
  lambdafs.cluster._guard:
    name: driver is configured
    state: required
    hosts: "{{ groups['driver_' ~ driver_vm_system] }}"
    action: format the file system again

- name: Record that the NameNodes have to restart
  ansible.builtin.include_role:
    name: lambdafs.cluster.state
    tasks_from: operation.yml
    apply:
      connection: local
      delegate_to: localhost
      become: false
      throttle: 1 # both drivers update the same tag
  vars:
    _state_started:
      reformat: ["{{ driver_vm_system }}"]
