---
- name: A changed unit restarts one data node at a time
  hosts: ndb_datanode
  gather_facts: false
  any_errors_fatal: true
  vars:
    ndb_datanode_stop_timeout: 130
  tasks:
    - name: Change the unit
      ansible.builtin.import_role:
        name: lambdafs.cluster.ndb_datanode
        tasks_from: run.yml

    - name: Read when the node was stopped and started
      ansible.builtin.command:
        argv:
          - systemctl
          - show
          - --value
          - --property=InactiveEnterTimestampMonotonic,ExecMainStartTimestampMonotonic
          - ndb-datanode.service
      register: times
      changed_when: false

    - name: Check that the node was stopped through the management server
      ansible.builtin.command:
        argv: [journalctl, --unit=ndb-datanode.service, --grep=^node \d has stopped, --output=cat]
      changed_when: false

    - name: Check that the second was stopped after the first had started
      ansible.builtin.assert:
        that: spans[0][1] | int < spans[1][0] | int
        fail_msg: "the nodes were down in {{ spans }} (microseconds), expected one after the other"
      vars:
        spans: >-
          {{ ansible_play_hosts | map('extract', hostvars, ['times', 'stdout_lines']) | map('map', 'int')
             | map('sort') | sort }}
      run_once: true
