---
minor_changes:
  - eks_openwhisk - the image of the NameNodes is pinned to the digest that the preflight checks resolve, and nodes pull it only
    if it is absent. A new image under the same tag is a change.
  - eks_openwhisk - etcd leases last 10 seconds instead of 1. The next run upgrades the release, which restarts the controllers,
    schedulers, invokers and NameNodes once.
  - helm_release - the new option ``initialized`` applies ``first_values`` to an existing release, or protects its data.
  - rolling_restart.yml - ``--tags openwhisk`` also restarts the scheduler, and works if OpenWhisk is broken.
bugfixes:
  - eks_openwhisk - NameNodes with an old jar, configuration or database password are stopped, and so are those of deployments
    that are pruned. They used to run for up to an hour.
  - eks_openwhisk - ``site.yml`` recovers OpenWhisk from a restart of etcd, as in an EKS upgrade, from an invoker that started
    before CouchDB, and from a deleted Service of the controller.
  - eks_openwhisk - an empty CouchDB is initialized, as after a lost volume or Ctrl-C during the first install.
  - eks_openwhisk - a release that is ``uninstalling`` or a namespace that is terminating no longer blocks every run.
