---
# Runs on the leader, the driver; followers are reached from here
- name: Check the settings and the VMs
  ansible.builtin.import_tasks: check.yml

- name: Report the benchmark to run
  ansible.builtin.debug:
    msg: >-
      {{ benchmark_name }} ({{ __benchmark_plan.number }} in the utility's menu) on {{ benchmark_system }}, leader
      {{ inventory_hostname }}, {{ benchmark_followers | length }} followers, at most {{ benchmark_timeout }} s
  when: _benchmark_experiment is not defined # an experiment reports its runs itself

- name: Run the benchmark
  ansible.builtin.include_tasks: benchmark.yml
  when: not ansible_check_mode
