---
# Each task is delegated, because Ansible then tolerates an undefined connection variable of the host that runs it
- name: Find the connection variables that depend on the host
  ansible.builtin.set_fact:
    __delegation_unbound: "{{ __delegation_found }}"
  loop: "{{ [query('lambdafs.cluster._unbound_variables', *__delegation_used)] }}"
  loop_control:
    loop_var: __delegation_found
    label: "{{ __delegation_found | map(attribute='name') | unique }}"
  connection: local
  delegate_to: localhost
  become: false
  run_once: true

- name: Bind the connection variables to their hosts
  ansible.builtin.set_fact:
    "{{ __delegation_copy }}": >- # noqa: var-naming[no-jinja]
      {{ lookup('lambdafs.cluster._binding', __delegation_variable.host, __delegation_variable.name) }}
    "{{ __delegation_variable.name }}": >- # noqa: var-naming[no-jinja]
      {{ lookup('lambdafs.cluster._binding', __delegation_variable.host, __delegation_variable.name, copy=__delegation_copy) }}
  loop: "{{ __delegation_unbound | default([]) | selectattr('can_bind') }}"
  loop_control:
    loop_var: __delegation_variable
  delegate_to: "{{ __delegation_variable.host }}"
  delegate_facts: true
  run_once: true
  no_log: true # a template may contain a password
  vars:
    __delegation_copy: __unbound_{{ __delegation_variable.name }}
    # This task connects to no host, but Ansible would evaluate these for the wrong one, where a lookup may fail
    ansible_connection: local
    ansible_become: false
    ansible_pipelining: false
    ansible_remote_tmp: ""
    ansible_ssh_host: ""
    ansible_ssh_port: 0
    ansible_ssh_user: ""
    ansible_ssh_pass: ""
    ansible_ssh_private_key_file: ""
    ansible_ssh_common_args: ""
    ansible_ssh_extra_args: ""
    ansible_become_password: ""

- name: Reject the connection variables that cannot be bound
  ansible.builtin.fail:
    msg: "{{ __delegation_variable.problem }}"
  loop: >-
    {{ query('lambdafs.cluster._unbound_variables', *__delegation_used) | unique(attribute='name')
       if __delegation_unbound | default([]) else [] }}
  loop_control:
    loop_var: __delegation_variable
    label: "{{ __delegation_variable.name }}"
  connection: local
  delegate_to: localhost
  become: false
  run_once: true
