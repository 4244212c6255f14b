---
minor_changes:
  - >-
    helm_release - a lasting crash loop, a refused image or a failed Job ends the wait early. The new option ``log_dir``
    saves the logs and events, without secrets, before a rollback or uninstall. ``eks_openwhisk`` saves them in
    ``support/`` of the state directory.
bugfixes:
  - >-
    eks_openwhisk - a failed release, recovery, restart or test action reports the crashed pods first, with their exit
    code, failed probe and the errors in their log. This includes the two DaemonSets, whose pods the next run restarts.
  - >-
    helm_release - an upgrade or rollback no longer times out on an old StatefulSet pod that is not ready, and a Pod
    whose specification changes is recreated.
  - >-
    eks_openwhisk - the credentials ``docker.registry`` in ``eks_openwhisk_values`` also reach the two DaemonSets, the pods of
    actions and the image check. Without a ``name`` they are Docker Hub's, and the error for its pull limit names them.
