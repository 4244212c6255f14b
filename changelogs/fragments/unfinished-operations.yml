---
minor_changes:
  - >-
    playbooks - check for an unfinished restore, upgrade, rotation, experiment or resize first. They finish it, proceed, or stop
    and print the command that finishes it. Operations are recorded in the tags ``Unfinished:…`` of the security group.
  - status.yml - shows unfinished operations with the commands that finish them (``unfinished`` in JSON).
  - experiment.yml - restores the deployment after an experiment that was interrupted on another control node.
bugfixes:
  - verify.yml - fails if ``stop.yml`` was interrupted after it scaled the Auto Scaling groups to zero.
  - restore.yml - needs ``-e confirm_restore=CLUSTER_NAME`` after an interrupted restore too.
  - >-
    site.yml, start.yml, scale.yml - no longer format a file system or start NameNodes on the tables of an interrupted restore, or
    wait for OpenWhisk while a restore blocks its invokers.
  - restore.yml - after an interrupted restore without a safety backup, the printed command selects the same backup and store.
