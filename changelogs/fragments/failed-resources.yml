---
minor_changes:
  - eks_addon, eks_cluster, eks_nodegroup - ``replace_failed`` replaces a resource whose creation or deletion has failed.
  - deadline - it deletes a node group whose creation has failed. Update the deadline's permissions boundary to allow
    ``eks:DeleteNodegroup``; until then, runs warn and everything else works as before.
  - status, verify - they report full and almost full file systems, and a shell that prints at login.
bugfixes:
  - stop - a failed node group is deleted, nodes that a PodDisruptionBudget holds are terminated, and a busy node group no longer
    delays the other tiers. Nodes that still run are listed.
  - site - it replaces a failed EKS cluster, node group or add-on.
  - site, start, scale - a capacity shortage ends the run at once, and the error names the zone and the setting.
  - site - new Availability Zones, subnet ranges or a new VPC for an existing deployment are rejected instead of ignored.
  - site - it works with a restrictive umask on the VMs, and grows a root volume that is full.
  - preflight - a denial by a service control policy is a warning, because the simulator cannot evaluate its conditions.
  - A profile with ``mfa_serial`` is rejected with the command that exports its credentials.
  - The settings ``become``, ``become_user``, ``strategy`` and ``any_errors_fatal`` of ``ansible.cfg`` no longer affect the plays.
  - backup - the error quotes the output of a shell that has corrupted a transfer.
