---
bugfixes:
  - >-
    Benchmarks, experiments and the waits for NDB, ZooKeeper, OpenWhisk and the file systems reconnect after a lost SSH
    connection, for up to ``lambdafs_ssh_timeout`` seconds.
  - A benchmark that loses a client still stops the other VMs and fetches their output. A failed one reports what is billed.
  - An experiment that loses its driver or a client removes the VMs that it added.
  - A failed ``export_software.yml`` removes its archives from every driver.
  - When one SQL node fails a check, the healthy ones no longer report an error.
minor_changes:
  - software_archives - the option ``directory`` names an existing temporary directory for the archives.
