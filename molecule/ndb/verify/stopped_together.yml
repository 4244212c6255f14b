---
- name: Stop all data nodes at the same time
  hosts: ndb_datanode
  gather_facts: false
  tasks:
    - name: Stop the data node
      ansible.builtin.systemd_service:
        name: ndb-datanode.service
        state: stopped

    - name: Start the data node
      ansible.builtin.systemd_service:
        name: ndb-datanode.service
        state: started

    - name: Wait until the data nodes are started
      lambdafs.cluster.ndb_cluster_info:
        connectstring: "{{ ndb_cluster }}"
        wait_for: started
        timeout: 1200
      run_once: true

- name: Every acknowledged row exists
  hosts: ndb_sql
  gather_facts: false
  tasks:
    - name: Check that nothing was lost
      ansible.builtin.include_tasks: tasks/check_no_data_loss.yml

- name: Stop the management server before a data node
  hosts: ndb_mgmd
  gather_facts: false
  tasks:
    - name: Stop the server
      ansible.builtin.systemd_service:
        name: ndb-mgmd.service
        state: stopped

    - name: Restart one data node, which its peer cannot outlive without an arbitrator
      ansible.builtin.systemd_service:
        name: ndb-datanode.service
        state: restarted
      delegate_to: "{{ groups['ndb_datanode'] | first }}"

    - name: Start the server
      ansible.builtin.systemd_service:
        name: ndb-mgmd.service
        state: started

- name: Every row that was acknowledged without a management server exists
  hosts: ndb_sql
  gather_facts: false
  tasks:
    - name: Wait until the data nodes are started
      lambdafs.cluster.ndb_cluster_info:
        connectstring: "{{ ndb_cluster }}"
        wait_for: started
        timeout: 1200

    - name: Check that nothing was lost
      ansible.builtin.include_tasks: tasks/check_no_data_loss.yml

- name: Stop data nodes and SQL nodes at the same time
  hosts: ndb_datanode:ndb_sql
  gather_facts: false
  tasks:
    - name: Stop the node
      ansible.builtin.systemd_service:
        name: "{{ 'ndb-datanode' if 'ndb_datanode' in group_names else 'ndb-sql' }}.service"
        state: stopped

- name: Stop the management server
  hosts: ndb_mgmd
  gather_facts: false
  tasks:
    - name: Stop the server
      ansible.builtin.systemd_service:
        name: ndb-mgmd.service
        state: stopped

- name: Start all nodes at the same time
  hosts: ndb_mgmd:ndb_datanode:ndb_sql
  gather_facts: false
  tasks:
    - name: Start the node
      ansible.builtin.systemd_service:
        name: "{{ (group_names | first) | replace('_', '-') }}.service"
        state: started

- name: Every acknowledged row still exists
  hosts: ndb_sql
  gather_facts: false
  tasks:
    - name: Wait until the data nodes are started
      lambdafs.cluster.ndb_cluster_info:
        connectstring: "{{ ndb_cluster }}"
        wait_for: started
        timeout: 1200

    - name: Check that nothing was lost
      ansible.builtin.include_tasks: tasks/check_no_data_loss.yml
