---
# Your own machines: put hosts.yml beside this file, and pass this directory with -i; see docs/own_machines.md
all:
  vars:
    lambdafs_cloud: none
  # Plays warn about groups that do not exist
  children:
    zookeeper:
    ndb_mgmd:
    ndb_datanode:
    ndb_sql:
    driver_lambdafs:
    driver_hopsfs:
    client_lambdafs:
    client_hopsfs:
    namenode_hopsfs:
    aws_ec2:
    left_out:
    without_sql_node:
    resizing:
    growing:
