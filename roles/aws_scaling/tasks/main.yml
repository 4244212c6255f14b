---
- name: Plan the scaling groups, unless it was done when their network existed
  ansible.builtin.include_tasks:
    file: preflight.yml
    apply:
      tags: [scaling, preflight]
  when: not __aws_scaling_is_planned
  tags: [preflight]

- name: Make, change and scale the groups, where the plan has anything to do or say
  ansible.builtin.include_tasks:
    file: groups.yml
    apply:
      tags: [scaling, configure]
  when: not __aws_scaling_steady
  tags: [configure]

- name: Replace the VMs that an older template launched
  ansible.builtin.include_tasks:
    file: refresh.yml
    apply:
      tags: [scaling, configure]
  when: aws_scaling_refresh | length > 0
  tags: [configure]

- name: Learn the host keys of the VMs
  ansible.builtin.import_tasks: host_keys.yml
  tags: [configure]
