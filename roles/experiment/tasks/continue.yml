---
# Runs on the control node. The next attempt then replaces and sets up VMs like the first
- name: Wait until the driver and the remaining VMs answer over SSH
  ansible.builtin.wait_for_connection:
    timeout: "{{ lambdafs_ssh_timeout }}"
  connection: ssh
  delegate_to: "{{ item }}"
  loop: "{{ [__experiment_driver] + __experiment_remaining_hosts }}"
  loop_control:
    break_when: __experiment_reached is failed
  register: __experiment_reached

- name: Stop the benchmark that was running
  ansible.builtin.import_tasks: stop_units.yml
  vars:
    __experiment_unit_hosts: "{{ [__experiment_driver] + __experiment_remaining_hosts }}"

- name: Plan the remaining runs
  lambdafs.cluster._experiment_info:
    file: "{{ __experiment.file }}"
    folder: "{{ __experiment_dir }}"
    deployment: "{{ __experiment_deployment }}"
    builds: "{{ __experiment_builds }}"
    variants: "{{ __experiment_variants }}"
    write_only_deployments: "{{ lambdafs_write_only_deployments }}"
  register: __experiment_replanned

- name: Report that the series continues
  ansible.builtin.debug:
    msg: >-
      The series of {{ _experiment_system }} has lost {{ __experiment_vms.lost | join(', ') or 'its SSH connection' }}, and
      continues with the deployment as it is now

- name: Discard the error of the last attempt
  ansible.builtin.set_fact:
    __experiment_problem: ""
  connection: ssh
  delegate_to: "{{ __experiment_driver }}"
  delegate_facts: true

- name: Record that the series continues
  ansible.builtin.set_fact:
    _experiment_continues: true
