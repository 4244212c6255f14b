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
    apply:
      connection: local
      delegate_to: localhost
      become: false
  vars:
    eks_openwhisk_restart_asked: "{{ __experiment_reconfigured }}"
  when: __experiment_size.changes_release

- name: Restart the NameNodes with their new configuration
  ansible.builtin.import_tasks: restart_lambdafs.yml

- name: Reconfigure λFS's clients
  lambdafs.cluster.hadoop_config:
    files:
      - {path: "{{ driver_vm_conf_dir }}/hdfs-site.xml", format: xml, properties: {}}
      - {path: "{{ driver_vm_conf_dir }}/core-site.xml", format: xml, properties: {}}
    temporary_properties: "{{ __experiment_size.properties }}"
  loop: "{{ [inventory_hostname] + groups['client_lambdafs'] | default([]) }}"
  delegate_to: "{{ item }}"
  become: true
  when: __experiment_size.properties | length > 0
