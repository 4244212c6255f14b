---
# The part of experiment.yml for one system, with vars _experiment_system.
# Only a new play can set up a replaced VM or use an unreachable driver again, and plays cannot loop. The series is
# therefore imported three times, and an import does nothing once the series has ended
- name: Measure the system
  ansible.builtin.import_playbook: experiment_series.yml

- name: Continue the series after a lost VM or connection
  ansible.builtin.import_playbook: experiment_series.yml

- name: Continue the series for the last time
  ansible.builtin.import_playbook: experiment_series.yml
  vars:
    _experiment_is_last_attempt: true
