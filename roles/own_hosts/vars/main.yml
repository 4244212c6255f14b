---
# Table.text in plugins/module_utils/own_hosts/firewall_table.py builds /etc/lambdafs/firewall.nft from this
__own_hosts_table:
  members: "{{ __own_hosts_members }}"
  # Without its kubeconfig, a run must not lock out the NameNodes of an installed OpenWhisk
  kept: >-
    {{ ([] if _own_hosts_plan.firewall.is_complete else ['hosts'])
       + (['kubernetes'] if not lambdafs_eks | bool and (__lambdafs_state_dir ~ '/openwhisk/keys.json') is file else []) }}
  tcp: "{{ _own_hosts_plan.firewall.ports[inventory_hostname].tcp }}"
  shared: "{{ _own_hosts_plan.firewall.ports[inventory_hostname].shared }}"
  udp: "{{ _own_hosts_plan.firewall.ports[inventory_hostname].udp }}"
  pods: "{{ _own_hosts_plan.firewall.ports[inventory_hostname].pods }}"
__own_hosts_servers: "{{ _own_hosts_plan.firewall.servers[inventory_hostname] }}"

__own_hosts_firewalls: >-
  {{ _own_hosts_plan.firewall.ports | list | lambdafs.cluster._host_variables(hostvars, {
       'problems': '__own_hosts_firewall.problems', 'drift': '__own_hosts_firewall.drift',
       'refusals': '__own_hosts_firewall.refusals'}) }}
