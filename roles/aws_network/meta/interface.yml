---
inputs:
  _aws_network_defers_nat: true if the playbook runs nat_gateway.yml itself, later
results:
  _aws_network_found: the listing of the network resources; defined after preflight.yml
  _aws_network_listed: the listing of the subnets and security groups, after main.yml has changed one
  _aws_network_operator: the response with the public IP address of the control node, if it was detected
  _aws_network_steps: the steps of main.yml, each true or not empty if it is pending
