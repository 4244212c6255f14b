---
# The record lets site.yml continue, so it omits a tier for which no backup was due
- name: Record that the upgrade has started
  ansible.builtin.import_role:
    name: lambdafs.cluster.state
    tasks_from: operation.yml
  vars:
    _state_started:
      upgrade: "{{ __upgrade_tiers | difference(__upgrade_plan.unchanged) }}"
    _state_note: "{{ __upgrade_archives }}"
