---
# Applies a point of the axis to OpenWhisk. Runs on λFS's driver
- name: Select the variables of this point
  ansible.builtin.include_tasks: variables.yml

- name: Record when the reconfiguration began
  ansible.builtin.set_fact:
    __experiment_reconfigured: "{{ now().timestamp() | int }}"

# A lower limit does not end NameNodes that are running. Restarting the invokers does
- name: Upgrade OpenWhisk's release and restart the invokers
  ansible.builtin.include_role:
    name: lambdafs.cluster.eks_openwhisk
    apply: &on_control_node
      connection: local
      delegate_to: localhost
      become: false
  vars:
    eks_openwhisk_restart_asked: "{{ __experiment_reconfigured }}"

- name: Register the NameNode deployments with their new limits
  ansible.builtin.include_role:
    name: lambdafs.cluster.eks_openwhisk
    tasks_from: restart_namenodes.yml
    apply: *on_control_node
