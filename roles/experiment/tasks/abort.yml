---
# Runs on the control node if the driver has dropped out of the run: no rescue section handles an unreachable host
- name: Restore the Auto Scaling groups and OpenWhisk
  ansible.builtin.import_tasks: restore.yml

- name: Report that the experiment is unfinished
  ansible.builtin.fail:
    msg: >-
      The series of {{ _experiment_system }} ended early, expected its driver and clients to stay reachable until the
      last run{{ ' (' ~ __experiment_obstacle ~ ')' if __experiment_obstacle else '' }}. The added VMs have been removed and
      the finished runs are kept, but the driver still has the experiment's files and settings: fix the cause and run the
      same command again to resume
