---
- name: Record that the upgrade has started
  ansible.builtin.import_role:
    name: lambdafs.cluster.state
    tasks_from: operation.yml
  vars:
    _state_started:
      upgrade: "{{ __upgrade_tiers }}"
    _state_note: "{{ __upgrade_archives }}"
