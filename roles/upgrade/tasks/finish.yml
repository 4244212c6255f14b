---
- name: Record that the upgrade has finished
  ansible.builtin.import_role:
    name: lambdafs.cluster.state
    tasks_from: operation.yml
  vars:
    _state_finished:
      upgrade: "{{ __upgrade_tiers }}"
