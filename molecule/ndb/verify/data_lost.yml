---
- name: Data that is lost is not replaced by an empty cluster
  hosts: ndb_datanode
  gather_facts: false
  tasks:
    - name: Stop all data nodes
      ansible.builtin.systemd_service:
        name: ndb-datanode.service
        state: stopped

    - name: Move the data of all nodes aside
      ansible.builtin.shell:
        cmd: mv /data/ndb/ndb_*_fs /data/put-away
        creates: /data/put-away

    - name: Check that systemd does not start an empty cluster, as it would at boot
      ansible.builtin.systemd_service:
        name: ndb-datanode.service
        state: started
      register: empty_start
      failed_when: "'Unable to start' not in empty_start.msg | default('')"

# A separate run: a rescued failure would set the exit status of the run that rescues it
- name: A run is rejected
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Try to start
      ansible.builtin.command:
        argv:
          - "{{ ansible_playbook_python | dirname }}/ansible-playbook"
          - --inventory
          - "{{ molecule_ephemeral_directory }}/inventory"
          - "{{ molecule_scenario_directory }}/converge.yml"
      environment:
        ANSIBLE_CALLBACK_RESULT_FORMAT: json
      register: refused
      changed_when: false
      failed_when: refused.rc == 0

    - name: Check that the error names both directories
      ansible.builtin.assert:
        that:
          - >-
            'ndb-datanode-b:/data/ndb/ndb_3_fs, ndb-datanode-a:/data/ndb/ndb_4_fs'
            in refused.stdout ~ refused.stderr
        fail_msg: "{{ refused.stdout ~ refused.stderr }}"

- name: A copy of the data is enough
  hosts: ndb_datanode
  gather_facts: false
  tasks:
    - name: Restore the data of one node
      ansible.builtin.command:
        argv: [mv, --no-target-directory, /data/put-away, /data/ndb/ndb_4_fs]
        creates: /data/ndb/ndb_4_fs
      when: inventory_hostname == 'ndb-datanode-a'

    - name: Start; the other node recovers from its peer
      ansible.builtin.import_role:
        name: lambdafs.cluster.ndb_datanode
        tasks_from: run.yml

- name: The rows still exist
  hosts: ndb_sql
  gather_facts: false
  tasks:
    - name: Check that nothing was lost
      ansible.builtin.include_tasks: tasks/check_no_data_loss.yml
