---
security_fixes:
  - >-
    λFS's NameNodes require a generated key. Whoever reached OpenWhisk's load balancer or node port could read and delete
    any file. ``site.yml`` gives the key to the drivers and clients of an existing deployment, and then replaces the
    NameNodes. Restart λFS client programs that were running meanwhile, and add ``serverless.openwhisk.auth`` to
    configurations of your own. On λFS's drivers and clients, ``hdfs-site.xml`` is now as private as ``ndb-config.properties``.
minor_changes:
  - renew - ``renew_now=namenode_key`` rotates the key of λFS's NameNodes.
  - >-
    whisk_deployments - add the option ``key``. Without it, a deployment keeps its annotation ``require-whisk-auth``, which
    results now hide.
  - whisk_deployments_info - add the option ``key``, and the result ``requires_key`` of each deployment.
