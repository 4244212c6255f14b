---
# For runs that configure clients or register the NameNode jar. Unless the run has installed the selected software on the
# drivers, they must already run it: otherwise it would reach only a part of the deployment
- name: Check the software of the drivers
  hosts: driver_lambdafs:driver_hopsfs:!left_out
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  any_errors_fatal: true
  max_fail_percentage: 0
  roles:
    - role: lambdafs.cluster.members
  tasks:
    - name: Skip drivers on which this run has installed or found the selected software
      ansible.builtin.meta: end_host
      when: _driver_vm_was_complete is defined

    - name: Compare the driver's build with the selected software
      ansible.builtin.include_role:
        name: lambdafs.cluster.driver_vm
        tasks_from: check_build.yml
