---
# The writer's VM keeps running, as NameNodes on EKS do: rows are committed until the last data node has stopped
- name: Shut down the VMs of management server and data nodes together, and start them again
  hosts: localhost
  gather_facts: false
  vars:
    vms: "{{ groups['ndb_mgmd'] + groups['ndb_datanode'] }}"
  tasks:
    - name: Begin the shutdown of the management server's VM
      ansible.builtin.command:
        argv: [podman, kill, --signal=SIGRTMIN+3, "{{ groups['ndb_mgmd'] | first }}"] # as podman stop does
      changed_when: true

    # EC2's VMs do not begin in the same second. Without this lead, a server that does not wait may still get the stop requests
    - name: Check that the management server keeps running
      ansible.builtin.wait_for:
        host: "{{ ndb_cluster | split(':') | first }}"
        port: "{{ ndb_cluster | split(':') | last }}"
        state: stopped
        timeout: 15
      register: server_exit
      failed_when: server_exit.elapsed < 15

    - name: Shut down the VMs
      ansible.builtin.command:
        argv: "{{ ['podman', 'stop', '--time=300'] + vms }}"
      changed_when: true

    - name: Start the VMs
      ansible.builtin.command:
        argv: "{{ ['podman', 'start'] + vms }}"
      changed_when: true

- name: A restart of the management server alone waits for no data node
  hosts: ndb_mgmd
  gather_facts: false
  tasks:
    - name: Restart the server
      ansible.builtin.command:
        argv: [timeout, "28", systemctl, restart, ndb-mgmd.service]
      changed_when: true

- name: Every acknowledged row exists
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
