---
bugfixes:
  - benchmark - the program that works the utility's menu runs on Python 3.8, so on Ubuntu 22.04, and reads the throughput
    that HopsFS's branch of the utility prints.
  - benchmark - a leader that takes more than 5 seconds to show its menu is no longer ended for having lost its followers.
  - benchmark - λFS's ``random_workload`` has a result with a utility from an archive; it could not write to its directory.
  - driver_vm - Hadoop's own programs get ``HADOOP_CLASSPATH`` and ``JAVA_LIBRARY_PATH``, since its scripts take neither
    ``CLASSPATH`` nor ``LD_LIBRARY_PATH``; commands and benchmarks use HopsFS as its superuser (``driver_vm_hadoop_user``),
    who alone may write in a new file system.
  - driver_vm - HopsFS finds ``ndb-config.properties`` without upstream's patch, on the class path.
  - driver_vm, file_system - λFS's clients no longer switch the NameNodes to DEBUG, and a NameNode's configuration has all
    values of upstream's image.
  - hopsfs_format - a distribution whose only NameNode is λFS's ``ServerlessNameNode`` is formatted by that class.
  - ndb_schema - HopsFS and λFS with ClusterJ 9 can format the file system; ``hdfs_variables`` has the default value that
    this needs.
  - lab - a JDK 8 as Debian installs it is taken for ``LAMBDAFS_LAB_JDK``; one that the VMs cannot run is refused at the start.
  - lambdafs_probe - a NameNode whose first start takes longer than the minute for which OpenWhisk waits is asked again, in the
    place of a failed verify stage.
minor_changes:
  - lambdafs_probe, hopsfs_probe - an account that may not read ``ndbinfo.memoryusage``, without which no NameNode starts, is
    a broken link of its own.
  - lab - the stand-in for Hadoop asks what the real NameNodes ask, and fails where they do.
  - lab - ``LAMBDAFS_LAB_HADOOP`` and ``LAMBDAFS_LAB_HOPSFS`` name builds of λFS and HopsFS that the lab runs in the place of its
    stand-ins, with the serverless NameNodes as Java programs in containers.
  - lab - ``LAMBDAFS_LAB_HOPSFS_BENCHMARK`` names HopsFS's build of the benchmark utility, so that a series measures both systems.
