---
- name: Runs of the playbook are killed
  hosts: localhost
  gather_facts: false
  vars:
    run:
      - "{{ ansible_playbook_python | dirname }}/ansible-playbook"
      - --inventory
      - "{{ molecule_ephemeral_directory }}/inventory"
      - --extra-vars
      - "{{ changes | to_json }}"
      - "{{ molecule_scenario_directory }}/converge.yml"
    # Enough to change the configuration and every unit, and to restart all but the management server
    changes:
      ndb_datanode_stop_timeout: 150
      ndb_mgmd_redo_buffer: 2M
      ndb_sql_extra_settings: {performance_schema: "OFF", innodb_buffer_pool_size: 33M}
    seed: "{{ lookup('ansible.builtin.env', 'LAMBDAFS_KILL_SEED') or 1000000 | random }}"
  tasks:
    - name: Kill two runs at random points
      ansible.builtin.command:
        argv: "{{ [ansible_playbook_python, playbook_dir ~ '/files/killed_runs.py', seed, '2'] + run }}"
      register: killed_runs
      changed_when: true

    - name: Report where the runs were killed
      ansible.builtin.debug:
        var: killed_runs.stdout_lines

    - name: Run to the end
      ansible.builtin.command:
        argv: "{{ run }}"
      changed_when: true

    - name: Run once more
      ansible.builtin.command:
        argv: "{{ run }}"
      register: last
      changed_when: false

    - name: Check that the last run changed nothing
      ansible.builtin.assert:
        that: last.stdout | regex_findall('changed=(\d+)') | unique == ['0']
        fail_msg: "{{ last.stdout }}"

- name: Nothing was lost
  hosts: ndb_sql
  gather_facts: false
  tasks:
    - name: Check that nothing was lost
      ansible.builtin.include_tasks: tasks/check_no_data_loss.yml
