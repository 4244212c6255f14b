---
minor_changes:
  - Playbooks - a run that changes nothing takes a third of the processor time; VMs that have all their software are left
    out of its installation, services that run as they should are not started again, and what a service needs is written in
    one call.
  - vm_files - a module that makes the directories and writes the small files of a service at once.
  - Modules on the control node are no longer packed as for another machine, where the collection's inventory is used.
  - Kubeconfig - runs C(eks_token) in the deployment's state directory, which gives a young token of C(aws eks get-token)
    again, so that C(kubectl) answers a second earlier.
  - hadoop_vm_info - tells which files are outdated and which packages are missing, by the options C(files) and
    C(packages).
  - ndb_server_info - shows the key of MySQL's packages, by the option C(keyring).
  - Playbooks - ZooKeeper, NDB and the drivers are looked at once and left alone where they are what they should be. A setting of
    SQL nodes that cannot be is refused before the first change.
  - hadoop_config - writes several files in one call, by the option C(files).
  - ndb_config - tells whether the configuration was in place, in C(in_place).
  - Playbooks - a client that is what it should be is asked twice and left alone; drivers try
    their way into all clients in one task.
  - hadoop_config_info - a module that tells which files of a Hadoop client are not what they should be.
  - site.yml - clients and HopsFS's NameNodes get their software while EKS makes its cluster.
  - status.yml - asks ZooKeeper, NDB and OpenWhisk side by side.
  - site.yml - NDB's data nodes start while ZooKeeper is configured.
  - Playbooks - a driver whose files are right is left alone, as are a network and scaling groups that are right.
  - Playbooks - Ansible sleeps until a result arrives, and the Python of a VM compiles the files of a module once.
  - Playbooks - a server of ZooKeeper or NDB that is right is asked once, and a data volume that is mounted is left alone.
  - ndb_server_info, zookeeper_server_info - tell C(fingerprints) of C(files), which the filter differing_files compares. The
    first tells of a data node's disk too, the second whether zookeeper_config has anything to do.
  - ndb_datanode_info - tells how the data volume is mounted, in C(mount).
security_fixes:
  - zookeeper - a password in C(zookeeper_extra_settings), such as C(ssl.keyStore.password), is no longer shown in diffs, in the
    reasons for a restart or in the VM's log.
bugfixes:
  - status.yml - says which servers C(--skip-tags) or C(--limit) left out, and why Helm could not read the release.
  - Lab - C(up) works in a shell that has the variables of a lab that is down; C(down) finishes one that was cut off.
  - status.yml - asks ZooKeeper and NDB also while a new VM has not told its host key yet.
  - ec2_host_keys - writes the keys that are known, also when it fails for a VM that tells none.
  - status.yml - shows its page with the tag of a tier too.
