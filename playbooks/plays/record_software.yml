---
# Part of site.yml, once the drivers have the selected software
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
