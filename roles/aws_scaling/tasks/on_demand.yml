---
# The launch templates return to Spot when the groups are next planned
- name: Warn that the missing VMs are On-Demand Instances
  ansible.builtin.debug:
    msg: >-
      EC2 had no Spot Instances for {{ aws_scaling_timeout }} s ({{ _aws_scaling_settled.spot_shortages | join('; ') }}), so
      the missing VMs are launched On-Demand. They cost more than this run has estimated

- name: Launch the missing VMs On-Demand
  vars:
    __aws_scaling_spot: false
  block:
    - name: Plan the Auto Scaling groups for On-Demand Instances
      ansible.builtin.import_tasks: preflight.yml

    - name: Apply the plan for On-Demand Instances
      ansible.builtin.import_tasks: groups.yml
