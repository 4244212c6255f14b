---
# Runs on the control node, after the plays that restore the hosts' configuration

# Plays skip a host that a refresh of the inventory has lost, without an error
- name: Check that the drivers are still in the inventory
  ansible.builtin.assert:
    that: __experiment_first_drivers is subset(__experiment_drivers)
    fail_msg: >-
      The inventory has lost {{ __experiment_first_drivers | difference(__experiment_drivers) | join(', ') }}, expected to
      restore the configuration there: run the same command again when status.yml shows the drivers
    quiet: true

- name: Drop the deleted directory from the caches of HopsFS's NameNodes
  ansible.builtin.include_tasks: restart_hopsfs.yml
  when:
    - groups['namenode_hopsfs'] | default([]) | length > 0 and not ansible_check_mode
    - _experiment_interrupted or 'hopsfs_cache' in _experiment_wanted

- name: Remove the saved sizes of the Auto Scaling groups
  ansible.builtin.file:
    path: "{{ __experiment_groups_file }}"
    state: absent

- name: Record that the deployment is restored
  ansible.builtin.import_role:
    name: lambdafs.cluster.state
    tasks_from: operation.yml
  vars:
    _state_finished:
      experiment: [groups, settings, lambdafs_cache, hopsfs_cache]

- name: Record that an interruption leaves no cache on
  ansible.builtin.set_fact: # noqa: var-naming[no-role-prefix]
    __lambdafs_cached_deployment: {}
