---
security_fixes:
  - >-
    HopsFS's web server, whose WebHDFS let any caller act as any user, listened on port 50070 of every address. It now listens on
    127.0.0.1, as does ZooKeeper's AdminServer. ``site.yml`` restarts ZooKeeper and the HopsFS NameNodes once. To move them, set
    ``dfs.namenode.http-address`` in ``driver_vm_properties``, or ``admin.serverAddress`` in ``zookeeper_extra_settings``.
  - >-
    On your own machines, ZooKeeper's metrics and the exporters of ``monitoring.yml`` listen only on the cluster address. Run
    ``site.yml`` and ``monitoring.yml`` again.
