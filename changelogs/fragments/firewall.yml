---
breaking_changes:
  - >-
    own machines - the firewall admits only the Kubernetes nodes that can run NameNodes, and only to ZooKeeper's client port,
    NDB and λFS's clients. Before you run ``site.yml``, add the nodes of any other pod that connects, such as Prometheus or a
    client of HopsFS, to ``lambdafs_operator_cidrs``.
security_fixes:
  - >-
    own machines - ZooKeeper, NDB and HopsFS no longer start without the firewall, as on a host that boots without nftables.
    Run ``site.yml`` to apply this; the change restarts no server.
  - >-
    own machines - stopping or restarting ``lambdafs-firewall.service`` no longer opens the ports. To open them, set
    ``lambdafs_firewall`` to ``false``.
bugfixes:
  - >-
    own machines - ``lambdafs-firewall.service`` no longer restarts every second on Debian 13, and a run fails if that unit
    does not start.
  - own machines - the firewall's plan takes less than a second for 500 hosts. It took 20 seconds for 100, in every playbook.
  - status.yml - the text, the JSON (``problems``) and the HTML page list the same problems.
