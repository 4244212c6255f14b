---
- name: The management server loses its disk
  hosts: ndb_mgmd
  gather_facts: false
  tasks:
    - name: Stop the server
      ansible.builtin.systemd_service:
        name: ndb-mgmd.service
        state: stopped

    - name: Delete the management server's files
      ansible.builtin.file:
        path: "{{ item }}"
        state: absent
      loop:
        - /etc/lambdafs-ndb
        - /var/lib/lambdafs-ndb-mgmd
        - /var/lib/lambdafs

- name: The configuration is restored, but only from the saved copy
  hosts: localhost
  gather_facts: false
  vars:
    run:
      - "{{ ansible_playbook_python | dirname }}/ansible-playbook"
      - --inventory
      - "{{ molecule_ephemeral_directory }}/inventory"
      - --limit
      - ndb_mgmd
      - "{{ molecule_scenario_directory }}/converge.yml"
  tasks:
    - name: Run on a control node without the copy
      ansible.builtin.command:
        argv: "{{ run + ['--extra-vars', 'lambdafs_state_dir=' ~ molecule_ephemeral_directory ~ '/another'] }}"
      environment:
        ANSIBLE_CALLBACK_RESULT_FORMAT: json
      register: refused
      changed_when: false
      failed_when: refused.rc == 0

    - name: Check the error
      ansible.builtin.assert:
        that: >-
          (refused.stdout ~ refused.stderr) is search('3, 4.*ndb_config.ini.*ndb_mgmd_confirm_new_configuration')
        fail_msg: "{{ refused.stdout ~ refused.stderr }}"

    - name: Run on the control node that has the copy
      ansible.builtin.command:
        argv: "{{ run }}"
      changed_when: true

- name: The cluster kept serving
  hosts: ndb_sql
  gather_facts: false
  tasks:
    - name: Wait until the server has contact with the data nodes
      lambdafs.cluster.ndb_cluster_info:
        connectstring: "{{ ndb_cluster }}"
        wait_for: started
        timeout: 1200

    - name: Check that nothing was lost
      ansible.builtin.include_tasks: tasks/check_no_data_loss.yml
