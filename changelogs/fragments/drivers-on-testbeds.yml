---
minor_changes:
  - driver_vm - ``driver_vm_announce_private_ip`` adds a routing rule with which λFS's client announces ``private_ip_address``
    to the NameNodes on a host with several networks. Without it, a run warns if it announces another address.
  - benchmark - a run checks that it can store its results before it starts.
  - hadoop_vm_info - add the option ``client_address``, and return ``announced_address``, ``routed_address`` and ``java_offered``.
  - hopsfs_basic_test - add the option ``private_config``.
  - transient_unit - add the option ``properties``.
bugfixes:
  - driver_vm - on your own machines, the home may be shared by all hosts and may deny root, as NFS with ``root_squash`` does.
  - driver_vm - on your own machines, the deployment no longer overrides your SSH configuration. Its key, known hosts and
    configuration move from ``~/.ssh`` to ``/etc/lambdafs/ssh``, and use each host's SSH port and user.
  - driver_vm - Hadoop gets Java 8 even if the host's default Java is newer. A host that has no Java 8 and cannot install one is
    rejected before the installation.
  - driver_vm, zookeeper - installing a package no longer changes the host's default Java.
  - benchmark - on your own machines, a benchmark with followers no longer needs the user ``ubuntu``, and creates no
    ``~/.ssh/id_rsa``. HopsFS's leader no longer tries to log in to its followers on port 22.
  - file_system - on your own machines, the basic test no longer needs a link below ``/home/ubuntu``.
  - lambdafs_probe - NameNodes connect to the address that λFS's client announces, so verification fails where the client would
    fall back to HTTP.
  - support_bundle - root no longer reads ``.wskprops`` in the homes of a host.
