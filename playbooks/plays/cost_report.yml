---
# Imported by every playbook that can add billed resources, before its first change
- name: Prepare the cost report of a failed run
  hosts: localhost
  connection: local
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  tags: [always]
  roles:
    - role: lambdafs.cluster.values
  tasks:
    - name: End the play if nothing is billed, or an importing playbook has prepared the report
      ansible.builtin.meta: end_play
      when: not __lambdafs_on_aws or __lambdafs_billed_deployment is defined
    - name: Record the deployment for the running_costs callback
      ansible.builtin.set_fact:
        __lambdafs_billed_deployment:
          cluster_name: "{{ lambdafs_cluster_name }}"
          project: "{{ lambdafs_project }}"
          region: "{{ lambdafs_region }}"
          eks_cluster_name: "{{ lambdafs_eks_cluster_name }}"
    - name: Print a reminder if the callback is not enabled
      ansible.builtin.debug:
        msg: >-
          If this run fails, the AWS resources that it created keep running and are billed until the playbook
          lambdafs.cluster.stop or lambdafs.cluster.teardown is run. To get a report of them after a failure, set
          ANSIBLE_CALLBACKS_ENABLED=lambdafs.cluster.running_costs, or callbacks_enabled in ansible.cfg.
      when: "'lambdafs.cluster.running_costs' not in query('ansible.builtin.config', 'CALLBACKS_ENABLED') | flatten"
