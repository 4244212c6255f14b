---
bugfixes:
  - On your own machines, playbooks test sudo first. They name a forgotten ``-K``, a wrong password, and the remedy for
    sudo-rs (Ubuntu 26.04) with Ansible 12 to 14, and ``status.yml`` no longer lists healthy servers as unreachable for these.
  - A host of your own with a missing or outdated Python is reported with the version that it needs. A new host needs 3.10.
  - The port test no longer stalls and then passes on a host with ``ansible_connection=local``, because the accelerator does
    not wait for a module's background process. A test whose listener has expired now fails.
  - Preflight rejects a first installation of OpenWhisk if no Kubernetes node reports an address in ``lambdafs_subnet``, as
    with k3s without ``--node-ip``. An installed OpenWhisk gets a warning.
  - The documented commands that export a software bundle from the AMIs also work in a checkout with
    ``inventory/own/hosts.yml``.
