---
# Runs on λFS's driver before anything changes
- name: Check each value of the axis
  ansible.builtin.include_tasks: variables.yml
  loop: "{{ hostvars['localhost'].__experiment.plan.systems.lambdafs.sizes | default([]) | selectattr('changes_release') }}"
  loop_control:
    loop_var: __experiment_size
    label: "{{ __experiment_size.variables or __experiment_size.properties }}"
