---
# The hosts to which tasks are delegated, besides the control node. The defaults of the settings may not be loaded yet
__delegation_hosts:
  playbooks:
    - "{{ groups | lambdafs.cluster._tiers_by_host | list }}"
    - &client "{{ [eks_openwhisk_client | default('')] | reject('==', 'localhost') }}"
  zookeeper:
    - "{{ zookeeper_hosts | default(groups.zookeeper) | default([]) }}"
    - "{{ zookeeper_leaving_hosts | default([]) }}"
  ndb:
    - "{{ ndb_common_mgmd_hosts | default(groups.ndb_mgmd) | default([]) }}"
    - "{{ ndb_common_datanode_hosts | default(groups.ndb_datanode) | default([]) }}"
    - "{{ ndb_common_sql_hosts | default(groups.ndb_sql) | default([]) }}"
  driver_vm: []
  eks_openwhisk:
    - "{{ groups.zookeeper | default([]) + groups.driver_lambdafs | default([]) + groups.client_lambdafs | default([]) }}"
    - *client
__delegation_used: "{{ __delegation_hosts[_delegation_caller | default('playbooks')] | flatten }}"
