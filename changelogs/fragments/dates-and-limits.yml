---
minor_changes:
  - The default of ``lambdafs_eks_version`` is ``auto``. A new cluster gets the newest version of EKS, and an existing one
    keeps its own.
  - "``stop.yml`` and ``status.yml`` name the surcharge for extended support of EKS from 90 days before it is due."
  - A driver downloads ``kubectl`` for the version that the cluster runs.
bugfixes:
  - An expired key of MySQL's repository no longer fails a run that installs nothing. Preflight reports it before it creates
    VMs that need it.
  - gp3 volumes may have 80,000 IOPS and 2,000 MiB/s. Values above AWS's known limits for volumes and node groups are now a
    warning.
  - NDB can be upgraded from 9.7 to 26.7 and later.
  - A data node that is sized for more memory than its host or instance type has is rejected before the installation.
  - The check of a data node's disk names the setting of its volume, counts a larger volume in check mode, and rejects a root
    volume that is too small before the VMs are launched.
  - Preflight rejects EKS nodes and AMI types other than x86-64 Linux, and archives that are built for another processor than
    their host's.
