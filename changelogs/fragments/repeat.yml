---
minor_changes:
  - >-
    ``repeat/`` in an experiment's results has the jars that you supplied, the checksums of all builds and bundles, the
    versions of the collection, NDB, ZooKeeper and the images, and a README with the commands, the time and the cost.
    Its ``experiment.yml`` has a value for every key.
  - >-
    A repeat with another build is rejected before its first change, and other versions are reported. To measure another
    build, remove the key ``original`` from ``repeat/experiment.yml``.
  - >-
    A run's ``manifest.json`` has the live versions of NDB and ZooKeeper, and the NameNodes' image, under ``versions``.
bugfixes:
  - >-
    Runs on different versions of NDB or ZooKeeper are separate series. They were averaged.
security_fixes:
  - >-
    ``repeat/experiment.yml`` has only values that are known to be harmless, and names each omission. It could have a
    password in ``workload_extra``. Run the experiment again to rewrite it before you publish the results.
