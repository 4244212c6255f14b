---
minor_changes:
  - vm_files - the new option ``force`` of a file, if false, leaves an existing path unchanged.
bugfixes:
  - Paths on the control node can start with ``~`` or ``$HOME`` in every setting, and relative ones start at the working
    directory. Backups, archives, charts and monitoring files that exist only relative to the playbook are still found there.
  - A blank setting, such as ``lambdafs_vpc_id:``, is empty if it is an optional string, and is otherwise rejected by name.
  - Playbooks no longer replace files that they did not write, such as ``~/.kube/config`` as ``lambdafs_kubeconfig``, or change
    the mode of your directories. This also applies to ``lambdafs_state_dir``, ``status_file``, ``status_html``,
    ``deployment_metrics_dir``, ``experiment_dir`` and ``software_export_dir``. ``renew.yml`` replaces ``driver_vm_ssh_key`` only
    at its default path.
  - teardown - OpenWhisk is no longer removed through the kubeconfig of another cluster.
