---
- name: Plan the Auto Scaling groups unless the plan is up to date
  ansible.builtin.include_tasks:
    file: preflight.yml
    apply:
      tags: [scaling, preflight]
  when: not __aws_scaling_is_planned
  tags: [preflight]

- name: Apply the plan for the Auto Scaling groups
  ansible.builtin.include_tasks:
    file: groups.yml
    apply:
      tags: [scaling, configure]
  when: _aws_scaling_steps.values() is any
  tags: [configure]

- name: Launch On-Demand Instances if Spot capacity has not returned
  ansible.builtin.include_tasks:
    file: on_demand.yml
    apply:
      tags: [scaling, configure]
  when: _aws_scaling_steps.wait | length > 0 and _aws_scaling_settled.spot_shortages is defined
  tags: [configure]

- name: Replace the VMs with an outdated launch template
  ansible.builtin.include_tasks:
    file: refresh.yml
    apply:
      tags: [scaling, configure]
  when: aws_scaling_refresh | length > 0
  tags: [configure]

- name: Collect the SSH host keys of the VMs
  ansible.builtin.import_tasks: host_keys.yml
  tags: [configure]
