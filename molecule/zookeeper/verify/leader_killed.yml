---
- name: The ensemble survives the loss of its leader
  hosts: zookeeper
  gather_facts: false
  vars:
    servers:
      - {name: zookeeper-0, host: 10.77.0.10}
      - {name: zookeeper-1, host: 10.77.0.11}
      - {name: zookeeper-2, host: 10.77.0.12}
  tasks:
    - name: Find the leader
      lambdafs.cluster.zookeeper_info:
        servers: "{{ servers }}"
        wait_for: synced
      register: before
      run_once: true

    - name: Kill the leader
      ansible.builtin.command:
        argv: [systemctl, kill, --signal=KILL, zookeeper.service]
      changed_when: true
      when: inventory_hostname == before.leader

    - name: Wait for the quorum
      lambdafs.cluster.zookeeper_info:
        servers: "{{ servers }}"
        wait_for: quorum
      run_once: true

    - name: Wait for the server that was killed
      lambdafs.cluster.zookeeper_info:
        servers: "{{ servers }}"
        wait_for: synced
      run_once: true

    - name: Verify that nothing was lost
      ansible.builtin.import_role:
        name: lambdafs.cluster.zookeeper
        tasks_from: verify.yml
