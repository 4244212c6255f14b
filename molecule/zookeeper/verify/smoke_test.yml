---
- name: The ensemble serves requests
  hosts: zookeeper
  gather_facts: false
  tasks:
    - name: Verify the live ensemble
      ansible.builtin.import_role:
        name: lambdafs.cluster.zookeeper
        tasks_from: verify.yml

    - name: Check the reported status
      ansible.builtin.assert:
        that:
          - zookeeper_status.znodes_wanted == 100
          - zookeeper_status.servers | map(attribute='state') | sort == ['follower', 'follower', 'leader']
          - zookeeper_status.servers | map(attribute='name') == ['zookeeper-1', 'zookeeper-2', 'zookeeper-0']
      run_once: true

    - name: Write through one server
      lambdafs.cluster.zookeeper_tree:
        hosts: 10.77.0.10:2181
        prefix: probe
        count: 1
      run_once: true

    - name: Read through every other server
      lambdafs.cluster.zookeeper_tree:
        hosts: "{{ private_ip_address }}:2181"
        prefix: probe
        count: 1
      check_mode: true
      register: probe
      failed_when: probe.created | length > 0

    - name: Remove the test znodes
      lambdafs.cluster.zookeeper_tree:
        prefix: probe
        count: 0
        prune: true
      run_once: true

    - name: Read the metrics
      ansible.builtin.uri:
        url: "http://{{ private_ip_address }}:7000/metrics"
        return_content: true
      register: metrics
      failed_when: metrics.status != 200 or 'quorum_size 3' not in metrics.content

    - name: Query the admin server
      ansible.builtin.uri:
        url: http://127.0.0.1:8081/commands/ruok

    - name: Check the permissions of the superuser password file
      ansible.builtin.stat:
        path: /etc/zookeeper/super-password
      register: password
      failed_when: password.stat.mode != '0600' or password.stat.pw_name != 'root'
