---
# Runs on the control node after each attempt at a series. Sets _experiment_continues
- name: End the series unless it can continue
  ansible.builtin.set_fact:
    _experiment_continues: false
    __experiment_obstacle: ""

- name: End the role if the series has finished
  ansible.builtin.meta: end_role
  when: not _experiment_lost_driver and not hostvars[__experiment_driver].__experiment_problem | default('')

- name: Prepare another attempt
  vars:
    __experiment_vm_ids: "{{ hostvars[__experiment_driver].__experiment_set_up_ids | default([]) }}"
  block:
    - name: Find the VMs that the series has lost
      ansible.builtin.include_tasks: reconnect.yml
    - name: Prepare to continue after a lost VM or connection
      ansible.builtin.include_tasks: continue.yml
      when:
        - _experiment_lost_driver or __experiment_vms.lost | length > 0
        - not __experiment_vms.is_stopped and not _experiment_is_last_attempt | default(false)
  rescue:
    - name: Save why the series cannot continue
      ansible.builtin.set_fact:
        __experiment_obstacle: "{{ ansible_failed_result | lambdafs.cluster._failure_text }}"

# Restoring the sizes of the groups would launch VMs in a stopped deployment
- name: Check that the deployment has not been stopped
  ansible.builtin.assert:
    that: not __experiment_vms.is_stopped
    fail_msg: >-
      The deployment was stopped during the series of {{ _experiment_system }}, by stop.yml or the deadline of
      lambdafs_stop_after; expected it to run until the last run. The finished runs are kept: run playbooks/start.yml, and
      then this command again to resume
    quiet: true
  vars:
    __experiment_vm_ids: []

- name: Remove the added VMs and fail if the driver is lost
  ansible.builtin.include_tasks: abort.yml
  when: _experiment_lost_driver and not _experiment_continues
