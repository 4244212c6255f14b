---
# An inventory of five machines for site.yml; see docs/own_machines.md
all:
  vars:
    ansible_user: alice
    lambdafs_cloud: none
    # lambdafs_subnet: 10.10.1.0/24 # the network of the cluster, if the hosts have several
    # driver_vm_announce_private_ip: true # if that network does not have the default route
    lambdafs_software: ~/lambdafs-bundle
    lambdafs_kubeconfig: ~/.kube/config # without it, you get HopsFS alone
  hosts:
    node1: {ansible_host: node1.example.org}
    node2: {ansible_host: node2.example.org}
    node3: {ansible_host: node3.example.org}
    node4: {ansible_host: node4.example.org}
    node5: {ansible_host: node5.example.org}

zookeeper:
  hosts:
    node1:
ndb_mgmd:
  hosts:
    node1:
# Neither file system shares these hosts, so that a comparison is fair
ndb_datanode:
  hosts:
    node2:
    node3:

driver_lambdafs:
  hosts:
    node1:
client_lambdafs:
  hosts: {} # further hosts that generate load

driver_hopsfs:
  hosts:
    node4:
client_hopsfs:
  hosts: {}
namenode_hopsfs:
  hosts:
    node5:
