---
breaking_changes:
  - >-
    ``site.yml`` and ``namenode_jar.yml`` deploy the jar of the bundle that ``lambdafs_software`` names, also if the
    deployment already has that bundle. If your settings name the bundle and you want to keep a jar of your own, add
    ``eks_openwhisk_namenode_jar`` to them.
minor_changes:
  - hadoop_config - add ``overrides``, for properties that a later call can remove again.
bugfixes:
  - >-
    A property that is removed from ``driver_vm_properties`` or ``file_system_namenode_properties`` is removed from the
    files, and the earlier value applies again. Run ``site.yml`` once with unchanged settings, so that it marks your present
    properties; that restarts the NameNodes of λFS and HopsFS. Properties that you removed before stay until you delete them
    from the files.
  - >-
    ``namenode_jar.yml`` rolls back to the previous jar and JVM options if the NameNode does not start.
  - An IP address that is removed from ``eks_openwhisk_tls_names`` is removed from the certificate.
