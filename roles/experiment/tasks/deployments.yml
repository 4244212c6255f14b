---
# Applies a point of the axis to λFS. Runs on its driver
- name: Select the variables of this point
  ansible.builtin.include_tasks: variables.yml

- name: Record when the reconfiguration began
  ansible.builtin.set_fact:
    __experiment_reconfigured: "{{ now().timestamp() | int }}"

# A lower limit does not end NameNodes that are running. Restarting the invokers does
- name: Upgrade OpenWhisk's release and restart the invokers
  ansible.builtin.include_role:
    name: lambdafs.cluster.eks_openwhisk
    apply: &here
      connection: local
      delegate_to: localhost
      become: false
  vars:
    eks_openwhisk_restart_asked: "{{ __experiment_reconfigured }}"
  when: __experiment_size.changes_release

# Deployments beyond the number in use stay registered, and nothing invokes them
- name: Restart the NameNodes with their new configuration
  ansible.builtin.include_role:
    name: lambdafs.cluster.eks_openwhisk
    tasks_from: restart_namenodes.yml
    apply: *here

- name: Reconfigure λFS's clients
  lambdafs.cluster.hadoop_config:
    path: "{{ driver_vm_conf_dir }}/hdfs-site.xml"
    format: xml
    properties: "{{ __experiment_size.properties }}"
  loop: "{{ [inventory_hostname] + groups['client_lambdafs'] | default([]) }}"
  delegate_to: "{{ item }}"
  become: true
  when: __experiment_size.properties | length > 0

# Under load, the first deployments would use up a limit on the total, and the others would get no NameNode
- name: Start one NameNode of each deployment
  ansible.builtin.include_role:
    name: lambdafs.cluster.file_system
    tasks_from: verify.yml
    apply:
      become: true
  vars:
    file_system_basic_test: never
    _file_system_deployments: "{{ __experiment_size.properties['serverless.deployments.max'] | default(0) }}"
  when: __experiment_size.starts_namenodes
