---
# Runs on the driver after the second failure of __experiment_run
- name: Find the VMs that the retry has lost
  ansible.builtin.include_tasks: reconnect.yml
  when: __experiment_run.variant | default('') | length > 0

- name: End the series unless other variants can continue
  ansible.builtin.fail:
    msg: "{{ __experiment_failure }}"
  when: __experiment_run.variant | default('') | length == 0 or __experiment_vms.lost | length > 0

- name: Stop the failed benchmark
  ansible.builtin.import_tasks: stop_units.yml
  vars:
    __experiment_unit_hosts: "{{ [inventory_hostname] + __experiment_followers }}"

- name: Skip the remaining runs of the variant, and save its error until the end
  ansible.builtin.set_fact:
    __experiment_failed_variants: "{{ __experiment_failed_variants + [__experiment_run.variant] }}"
    __experiment_problem: >-
      {{ __experiment_problem ~ '; ' if __experiment_problem | default('') else '' }}{{ _experiment_system }},
      {{ __experiment_run.variant }}: {{ __experiment_failure }}
