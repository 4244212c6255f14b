---
# Runs on the control node if the driver has dropped out of the run: no rescue section handles an unreachable host
- name: Restore the Auto Scaling groups and OpenWhisk
  ansible.builtin.import_tasks: restore.yml

- name: Turn off the cache of HopsFS+Cache
  ansible.builtin.include_tasks: cache_off.yml
  vars:
    _experiment_cached_system: hopsfs
  when: _experiment_system == 'hopsfs_cache'

- name: Record that the end of the run needs no further restart
  ansible.builtin.set_fact: # noqa: var-naming[no-role-prefix]
    __lambdafs_cached_deployment: {}

- name: Report that the experiment is unfinished
  ansible.builtin.fail:
    msg: >-
      The series of {{ _experiment_system }} ended early, expected its driver and clients to stay reachable until the
      last run{{ ' (' ~ __experiment_obstacle ~ ')' if __experiment_obstacle else '' }}. The groups have their former sizes
      again and the finished runs are kept, but the driver still has the experiment's files and settings: fix the cause, and
      run the same command again to resume, or with --tags abandon
