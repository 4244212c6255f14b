---
- name: Invalid requests are rejected
  hosts: zookeeper-0
  gather_facts: false
  vars:
    kazoo: >-
      from kazoo.client import KazooClient; client = KazooClient(); client.start();
  tasks:
    - name: Check that an ensemble of two servers is rejected
      ansible.builtin.assert:
        that: "problems | length == 1 and problems[0] is search('^2 .*zookeeper_hosts')"
      vars:
        ports: {client: 2181, quorum: 2888, election: 3888}
        problems: >-
          {{ ['zookeeper-0', 'zookeeper-1'] | lambdafs.cluster._describe_servers(hostvars, 0, ports)
             | lambdafs.cluster._server_problems }}

    - name: Register a fake NameNode in deployment 19
      ansible.builtin.command:
        argv: [python3, -c, "{{ kazoo }} client.create('/namenode19/permanent/41')"]
      changed_when: true

    - name: Try to remove that deployment
      lambdafs.cluster.zookeeper_tree:
        count: 10
        prune: true
      register: refusal
      failed_when: "'/namenode19/permanent/41' not in refusal.msg"

    - name: Deregister the fake NameNode
      ansible.builtin.command:
        argv: [python3, -c, "{{ kazoo }} client.delete('/namenode19/permanent/41')"]
      changed_when: true

    - name: Fake a preinstalled ZooKeeper without dynamic reconfiguration
      ansible.builtin.file:
        path: "{{ item.path }}"
        state: "{{ item.state }}"
        mode: "0755"
      loop:
        - {path: /opt/old-zookeeper, state: directory}
        - {path: /opt/old-zookeeper/zookeeper-3.4.14.jar, state: touch}

    - name: Try to use the preinstalled ZooKeeper
      block:
        - name: Check the VM
          ansible.builtin.include_role:
            name: lambdafs.cluster.zookeeper
            tasks_from: preflight.yml
          vars:
            zookeeper_install_method: preinstalled
            zookeeper_preinstalled_home: /opt/old-zookeeper
        - name: Fail because the old version was accepted
          ansible.builtin.fail:
            msg: ZooKeeper 3.4 passed preflight
      rescue:
        - name: Check the reason
          ansible.builtin.assert:
            that: "ansible_failed_result | string is search('/opt/old-zookeeper[^:]*3.4.14[^:]*3.5')"
