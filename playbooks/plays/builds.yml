---
# Fails if hosts and NameNode deployments run different builds, or not the selected one.
# __builds_hosts limits the check to a host pattern, and __builds_skipped skips it
- name: Identify the build on each host
  hosts: "{{ __builds_hosts | default('driver_lambdafs:driver_hopsfs:client_lambdafs:client_hopsfs:namenode_hopsfs') }}:!left_out"
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  any_errors_fatal: true
  max_fail_percentage: 0
  roles:
    - role: lambdafs.cluster.members
  tasks:
    - &skip
      name: End the play if the importing playbook skips the comparison of builds
      ansible.builtin.meta: end_play
      when: __builds_skipped | default(false)
    - name: Identify the build of Hadoop
      ansible.builtin.import_role:
        name: lambdafs.cluster.driver_vm
        tasks_from: inspect_build.yml

- name: Compare the builds
  hosts: localhost
  connection: local
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  roles:
    - role: lambdafs.cluster.values
  tasks:
    - *skip
    - name: Identify the jar of the NameNode deployments
      ansible.builtin.include_role:
        name: lambdafs.cluster.eks_openwhisk
        tasks_from: inspect_jars.yml
      when:
        - lambdafs_eks | bool and 'openwhisk' not in ansible_skip_tags
        - groups['driver_lambdafs'] | default([]) | map('extract', hostvars, '_driver_vm_build') | select('defined') | length > 0
    - name: Check that the builds are not mixed
      ansible.builtin.assert:
        that: __report.unrecorded + __report.problems == []
        fail_msg: "{{ (__report.unrecorded + __report.problems) | join('\n') }}"
        quiet: true
      vars:
        __report: >-
          {{ groups['all'] | lambdafs.cluster._build_report(hostvars, '_driver_vm_build', _eks_openwhisk_jars | default({})) }}
