---
major_changes:
  - >-
    eks_openwhisk - λFS now scales out by default, and stays within the invoker nodes under any load, because a queue in front of
    OpenWhisk limits the NameNodes of each deployment. The next ``site.yml`` restarts
    OpenWhisk's controllers, nginx and the NameNodes.
minor_changes:
  - >-
    eks_openwhisk - added ``eks_openwhisk_namenode_limit`` and ``eks_openwhisk_namenode_write_limit``. ``status.yml`` shows each
    deployment's NameNodes against its limit.
  - experiment - the ``autoscaling`` experiments vary ``eks_openwhisk_namenode_limit``, as the paper's figure 14 does.
bugfixes:
  - benchmark - a run is now invalid if a NameNode's pod stayed pending, or if a request of λFS got an error status.
  - experiment - the ``-paper`` experiments no longer ask for more NameNodes than their nodes hold.
  - experiment - the first run after a restart of the invokers waits until they are healthy. It could fail with HTTP 503.
