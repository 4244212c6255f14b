---
- name: Inspect the installed software
  ansible.builtin.import_tasks: inspect.yml
  tags: [driver, health]

- name: Check the installation and configuration unless this run already has
  ansible.builtin.include_tasks:
    file: "{{ __driver_vm_step }}"
    apply:
      tags: [driver, health]
  loop: >-
    {{ ([] if __driver_vm_is_unchanged else ['health.yml'])
       + ([] if __driver_vm_drift == [] or __driver_vm_written is defined else ['compare.yml']) }}
  loop_control:
    loop_var: __driver_vm_step
  tags: [driver, health]

- name: Check SSH access from the driver to the other hosts
  ansible.builtin.command:
    argv:
      - xargs
      - --no-run-if-empty
      - --max-args=1
      - --max-procs=8
      - sh
      - -c
      - >-
        ssh {{ '' if __lambdafs_on_aws else '-F ' ~ __driver_vm_ssh_dir ~ '/config' }} -n -o BatchMode=yes -o ConnectTimeout=10
        "$0" true || ! echo "cannot log in to $0 over SSH; run site.yml" >&2
    stdin: "{{ _driver_vm_plan.peers | join(' ') }}"
    expand_argument_vars: false
  become: true
  vars:
    ansible_become_user: "{{ lambdafs_ssh_user }}"
  changed_when: false
  when: _driver_vm_plan.is_driver and not ansible_check_mode
  tags: [driver, health]
