---
- name: Start or stop the NameNodes of HopsFS
  ansible.builtin.systemd_service:
    name: hopsfs-namenode.service
    state: "{{ __backup_namenodes_running | ternary('started', 'stopped') }}"
    enabled: "{{ __backup_namenodes_running }}"
  no_log: true # the unit's status has its Java options
  connection: ssh
  delegate_to: "{{ item }}"
  become: true
  loop: "{{ groups['namenode_hopsfs'] }}"
  ignore_unreachable: true
  register: __backup_step
  # A VM that site.yml has not configured yet has no unit
  failed_when: __backup_step is failed and 'Could not find the requested service' not in __backup_step.msg

- name: Check that the NameNodes were reached
  ansible.builtin.import_tasks: check_reachable.yml
