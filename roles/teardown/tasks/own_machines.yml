---
# Runs on localhost:all, for the user's own machines
- name: Find what the deployment has on the host
  lambdafs.cluster._own_teardown:
    mark: "{{ __teardown_mark }}"
    state: absent
    checksums: "{{ __lambdafs_software_checksums }}"
  become: true
  check_mode: true
  diff: false
  changed_when: false # a plan changes nothing
  register: __teardown_inspected
  # A condition skips unreachable hosts, because with ignore_unreachable, any_errors_fatal ends the play as a success
  when: inventory_hostname in __teardown_reached and inventory_hostname not in _own_hosts_plan.unmarked

- name: Plan the teardown
  ansible.builtin.set_fact:
    __teardown_own: >-
      {{ __lambdafs_hosts | lambdafs.cluster._host_variables(hostvars, {'found': '__teardown_inspected'})
         | lambdafs.cluster._own_teardown_plan(_own_hosts_plan, lambdafs_eks | bool, groups, __lambdafs_state_dir,
                                               confirm_lost_hosts | default('') | lambdafs.cluster._as_list) }}
  run_once: true

- name: Check that the hosts belong to the deployment of this state directory
  ansible.builtin.assert:
    that: __teardown_own.problems | length == 0
    fail_msg: "{{ __teardown_own.problems | join('\n') }}"
    quiet: true
  run_once: true

- name: List the user's tables
  lambdafs.cluster._teardown_losses_info:
    databases: "{{ __teardown_databases }}"
  become: true
  register: __teardown_tables
  when: inventory_hostname in __teardown_own.hosts

- name: Determine the losses that need a confirmation
  ansible.builtin.set_fact:
    __teardown_losses: >-
      {{ __teardown_own.hosts | lambdafs.cluster._host_variables(hostvars, {'found': '__teardown_tables'})
         | lambdafs.cluster._own_teardown_losses(groups['ndb_datanode'] | default([]) | difference(__teardown_reached),
                                                 __lambdafs_state_dir, confirm_data_loss | default('')) }}
  run_once: true

- name: Print what is deleted and what stays
  ansible.builtin.debug:
    msg:
      Deleted: "{{ __teardown_own.to_delete }}"
      Stays: "{{ __teardown_own.staying }}"
  run_once: true

- name: Require the confirmation
  ansible.builtin.import_tasks: confirm.yml
  vars:
    __teardown_listed: what is listed above
  run_once: true

# own_destroy.yml is included, not imported, so that --start-at-task cannot bypass its guard
- name: Remove the deployment from Kubernetes and the hosts
  ansible.builtin.include_tasks: own_destroy.yml
