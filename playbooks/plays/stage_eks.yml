---
# provision.yml has requested the cluster. The work that does not need it comes first, while AWS creates it
- name: Route the private subnets
  ansible.builtin.import_playbook: private_routes.yml

- name: Install Hadoop on the Auto Scaling groups
  ansible.builtin.import_playbook: install_scaling_groups.yml

- name: Check the software of the drivers
  ansible.builtin.import_playbook: software.yml
  tags: [openwhisk, namenodes, service]

- name: Record the software of the deployment
  hosts: localhost
  connection: local
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  tags: [always]
  tasks:
    - name: Record the software that this run has installed or found on the drivers
      ansible.builtin.include_role:
        name: lambdafs.cluster.driver_vm
        tasks_from: record.yml
      vars:
        __drivers: "{{ groups['driver_lambdafs'] | default([]) + groups['driver_hopsfs'] | default([]) }}"
      when:
        - __lambdafs_software_tags is defined
        - >-
          __drivers | map('extract', hostvars, '_driver_vm_was_complete') | select('defined') | length > 0
          or __drivers | map('extract', hostvars, '_driver_vm_build') | select('defined') | length > 0

- name: Terminate surplus VMs
  ansible.builtin.import_playbook: retire.yml

- name: Finish the EKS cluster
  ansible.builtin.import_playbook: eks.yml
