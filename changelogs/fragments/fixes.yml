---
bugfixes:
  - >-
    eks_openwhisk - an outage of OpenWhisk no longer reaches λFS's clients as an error status, which they can report as a
    successful write. Waiting requests no longer run after their clients have timed out.
  - >-
    eks_openwhisk - an upgrade is rolled back if nginx or the queue does not start. ``--tags namenodes`` finishes an interrupted
    upgrade, and ``verify.yml`` fails until then.
  - >-
    eks_openwhisk - if AWS refuses to create the load balancer, the run stops at once and quotes AWS. Continue with
    ``eks_openwhisk_ingress_type: NodePort``.
  - >-
    experiment.yml - later runs inherited the NameNodes and caches of earlier ones. NameNodes now restart before each operation
    at each point, and before each run without a warm-up. Stored runs of ``mixed`` and ``faults`` are measured again, and
    the included experiments take up to a tenth longer.
  - >-
    experiment.yml - ``operations-paper`` and ``operations-trial`` sent every ``mkdir`` to one deployment of λFS. These runs are
    measured again.
  - >-
    experiment.yml - an edited experiment file no longer replaces results silently, and the earlier tables stay in ``earlier/``.
    Lowering ``repetitions`` no longer drops valid runs.
  - >-
    experiment_report - two copies of an experiment whose directories have the same name are no longer averaged. Captions count
    only the NameNodes that an operation loads. Without matplotlib, earlier figures stay.
  - >-
    benchmark.yml - a run is invalid if a HopsFS NameNode cannot be reached after the load. A run shorter than a second no
    longer records 0 NameNodes.
  - A closed terminal interrupts a run like Ctrl-C, with the cost report.
  - AWS - a run no longer fails when AWS does not yet know a new resource, or still lists a deleted one.
  - >-
    AWS - waits for Auto Scaling groups, node groups, add-ons and host keys end early on a lasting failure, and report its
    cause. A resize of EKS waits until the new nodes have joined.
  - preflight - missing software is reported before the advice to upgrade the account's plan, which cannot be undone.
  - teardown.yml - if a deletion on AWS fails, the resources that it needs stay, such as the IAM roles of an EKS cluster.
  - >-
    NDB - with ``ndb_mgmd_confirm_restart=system``, a spare with another address replaces the host of a data node or of the only
    management server. The confirmation used to cause an outage. Another address for a running data node or for one of two
    management servers, and new hosts for most of ZooKeeper's members, are rejected before any change.
  - >-
    NDB - NameNodes restart when data nodes are added or move, and ``site.yml`` restarts an SQL node that stays disconnected from
    a started data node.
  - >-
    site.yml - a file in an installation directory that differs from the archive fails the run by name. ZooKeeper and NDB no
    longer count as installed because one of their files exists.
  - >-
    Own machines - ``site.yml`` no longer overwrites your own ``BasicTest.jar`` or ``kubectl``. ``teardown.yml`` keeps your
    ``BasicTest.jar``, your ``zoo.cfg.bak``, and your keys in an SQL node's data directory.
  - >-
    Own machines - another ``ansible_user`` needs ``-e confirm_new_login=LOGIN``, and no longer takes the deployment from the
    first login silently. ``teardown.yml`` and ``renew.yml`` revoke the deployment's SSH key for every login that has used it.
  - Own machines - a new or reinstalled host no longer blocks ``backup.yml``. It counts as down, with a warning.
