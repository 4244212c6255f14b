---
# Only a management server can stop the data nodes without a loss: it has them reject the writes of every client, and
# complete a global checkpoint. A node dials the address that it was started with, so its host forwards those connections
- name: Redirect the data node to the new management server
  when: inventory_hostname in __ndb_datanode_tier.unmanaged
  vars:
    __ndb_datanode_old: "{{ __ndb_datanode_tier.unmanaged[inventory_hostname] }}"
    __ndb_datanode_old_ip: "{{ __ndb_datanode_resolved.stdout.split()[0] }}"
    # The rule matches only this host's connections to that port (6 is TCP), so another host may own the address
    __ndb_datanode_rule: >-
      priority 10003 iif lo to {{ __ndb_datanode_old_ip }} ipproto 6 dport {{ __ndb_datanode_old.port }} table 10003
    __ndb_datanode_route: local {{ __ndb_datanode_old_ip }} dev lo src 127.0.0.1 table 10003
  block:
    - name: Resolve the address of the old management server
      ansible.builtin.command:
        argv: [getent, ahostsv4, "{{ __ndb_datanode_old.host }}"]
      register: __ndb_datanode_resolved
      changed_when: false

    - name: Stop a redirection that an interrupted run has left
      ansible.builtin.command: # noqa: command-instead-of-module # the module accepts no pattern
        argv: [systemctl, stop, ndb-redirect.*]
      changed_when: false

    # Both units are transient, and end after the data node has stopped
    - name: Forward the old address of the management server to the new one
      ansible.builtin.command:
        argv:
          - systemd-run
          - --unit=ndb-redirect
          - --description=Redirection of the NDB data node to its new management server
          - --socket-property=ListenStream={{ __ndb_datanode_old_ip }}:{{ __ndb_datanode_old.port }}
          - --socket-property=FreeBind=yes
          - --socket-property=Transparent=yes
          - --socket-property=NoDelay=yes
          - --socket-property=ExecStartPre=ip route replace {{ __ndb_datanode_route }}
          - --socket-property=ExecStartPre=ip rule add {{ __ndb_datanode_rule }}
          - --socket-property=ExecStopPost=-ip rule delete {{ __ndb_datanode_rule }}
          - --socket-property=ExecStopPost=-ip route delete {{ __ndb_datanode_route }}
          - --socket-property=PartOf=ndb-datanode.service
          - --socket-property=Before=ndb-datanode.service
          - --socket-property=CollectMode=inactive-or-failed
          - --property=PartOf=ndb-datanode.service
          - --property=Before=ndb-datanode.service
          - --property=User={{ ndb_common_user }}
          - --collect
          - /lib/systemd/systemd-socket-proxyd
          - "{{ _ndb_common_connectstring.split(',')[0] }}"
      changed_when: true

    - name: Wait until the new management server has contact with the data node
      lambdafs.cluster.ndb_cluster_info:
        connectstring: "{{ _ndb_common_connectstring }}"
        wait_for: connected
        node_ids: ["{{ _ndb_datanode_plan.id }}"]
        timeout: "{{ ndb_datanode_stop_timeout }}"
      register: __ndb_datanode_contact
      failed_when: false # the next task reports a failure

    - name: Check that the data node can be stopped without a loss
      ansible.builtin.assert:
        that: __ndb_datanode_contact.msg is not defined
        fail_msg: >-
          {{ __ndb_datanode_contact.msg | default('') }} to the new management server, which has to stop it with a
          checkpoint. No data node was stopped. If the old server still runs, run 'systemctl disable --now ndb-mgmd
          ndb-sql' on {{ __ndb_datanode_old.host }}. Otherwise check that {{ inventory_hostname }} reaches
          {{ _ndb_common_connectstring }}, and read 'journalctl -u ndb-redirect' there. Then run again
        quiet: true

- name: Gather host and cluster state after the redirection
  ansible.builtin.import_tasks: inspect.yml
