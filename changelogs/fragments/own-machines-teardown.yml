---
bugfixes:
  - >-
    teardown.yml - on your own machines, your ``zoo.cfg.bak``, your own ``BasicTest.jar``, and your keys in an SQL node's data
    directory stay. Once your files are moved out of the data directories, ``site.yml`` accepts the empty directories.
  - >-
    teardown.yml, renew.yml - on your own machines, the deployment's SSH key is revoked for every login that has used the
    deployment, and not only for the current one.
minor_changes:
  - >-
    restore.yml - ``--tags state -e confirm_lost_state=CLUSTER_NAME`` rebuilds a lost state directory from your own machines,
    so that a deployment without a backup can be backed up and torn down.
