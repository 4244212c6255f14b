---
# An inventory of four machines for site.yml; see docs/own_machines.md
all:
  vars:
    ansible_user: alice
    lambdafs_cloud: none
    # lambdafs_subnet: 10.10.1.0/24 # the network of the cluster, if the hosts have several
    lambdafs_software: ~/lambdafs-bundle
    lambdafs_kubeconfig: ~/.kube/config # without it, you get HopsFS alone
    lambdafs_hopsfs_database: hopsfs # a file system of its own, apart from λFS's
  hosts:
    node1: {ansible_host: node1.example.org}
    node2: {ansible_host: node2.example.org}
    node3: {ansible_host: node3.example.org}
    node4: {ansible_host: node4.example.org}

zookeeper:
  hosts:
    node1:
    node2:
    node3:
ndb_mgmd:
  hosts:
    node1:
ndb_datanode:
  hosts:
    node2:
    node3:

driver_lambdafs:
  hosts:
    node1:
client_lambdafs:
  hosts:
    node4:

driver_hopsfs:
  hosts:
    node2:
client_hopsfs:
  hosts:
    node3:
namenode_hopsfs:
  hosts:
    node2:
    node3:
