---
results:
  _own_hosts_firewall_drift: how the hosts' firewalls differ from the deployment; defined after firewall_verify.yml
  _own_hosts_plan: the result of the module _own_hosts_plan; defined on the user's own machines, after main.yml
