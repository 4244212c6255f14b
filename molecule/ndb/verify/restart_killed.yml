---
- name: A data node and the management server die during a rolling restart
  hosts: ndb_datanode
  gather_facts: false
  any_errors_fatal: true
  vars:
    ndb_datanode_stop_timeout: 140
    await_states: >-
      PYTHONPATH={{ lookup('ansible.builtin.env', 'ANSIBLE_COLLECTIONS_PATH') | quote }}
      {{ ansible_playbook_python | quote }} {{ (playbook_dir ~ '/files/await_states.py') | quote }} {{ ndb_cluster }}
  tasks:
    # Node 3 is the first to be restarted
    - name: Kill the data node while it restarts
      ansible.builtin.include_tasks: tasks/kill_when.yml
      vars:
        kill_name: restarting_node
        kill_host: ndb-datanode-b
        kill_unit: ndb-datanode.service
        kill_when: "{{ await_states }} 3 starting"

    - name: Kill the management server between the restarts of the two data nodes
      ansible.builtin.include_tasks: tasks/kill_when.yml
      vars:
        kill_name: manager
        kill_host: ndb-mgmd-0
        kill_unit: ndb-mgmd.service
        kill_when: "{{ await_states }} 3 starting started"

    - name: Change the unit
      ansible.builtin.import_role:
        name: lambdafs.cluster.ndb_datanode
        tasks_from: run.yml

    - name: Check that both were killed
      ansible.builtin.include_tasks: tasks/killed.yml
      loop: [restarting_node, manager]
      loop_control:
        loop_var: kill_name

    - name: Read the start time of the process
      ansible.builtin.command:
        argv: [systemctl, show, --value, --property=ExecMainStartTimestamp, --timestamp=unix, ndb-datanode.service]
      register: begin
      changed_when: false

    - name: Check that each process started after the node was killed
      ansible.builtin.assert:
        that: begin.stdout | replace('@', '') | int >= kill_times.restarting_node | float

- name: Nothing was lost
  hosts: ndb_sql
  gather_facts: false
  tasks:
    - name: Check that nothing was lost
      ansible.builtin.include_tasks: tasks/check_no_data_loss.yml
