---
- name: Select the VMs whose instance type or file systems change
  ansible.builtin.set_fact:
    _aws_compute_changes:
      resizing: >-
        {{ __aws_compute_resized | rejectattr('id', 'in', _aws_compute_plan.start) | items2dict('name', 'instance_type') }}
      growing: "{{ __aws_compute_volume_plan.grow }}"
    _aws_compute_resized_data_nodes: >-
      {{ __aws_compute_data_nodes | rejectattr('id', 'in', _aws_compute_plan.start) | map(attribute='name') }}

- name: Add the selected VMs to the resizing and growing groups
  ansible.builtin.add_host:
    name: "{{ item.1 }}"
    groups: ["{{ item.0.key }}"]
  loop: >-
    {{ [{'key': 'resizing', 'names': _aws_compute_changes.resizing | list},
        {'key': 'growing', 'names': _aws_compute_changes.growing | list}] | subelements('names') }}
  loop_control:
    label: "{{ item.1 }}"
  changed_when: false
  when: item.1 in groups['all']
