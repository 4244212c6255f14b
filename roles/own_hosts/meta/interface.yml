---
results:
  _own_hosts_plan: the result of the module _own_hosts_plan; defined on the user's own machines, after main.yml
