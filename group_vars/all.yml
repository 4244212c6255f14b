---
# The settings of a deployment. Commented lines show the defaults: remove the "# " before a setting to change it.
# Your own inventory, or AWX's, may set the same variables instead. Settings of a single role, such as
# zookeeper_heap_mb, may be set here too: see docs/reference.md.
# `make settings` updates names and descriptions from roles/settings and keeps the values that are set here.

### Identity

## Name of this deployment, the value of the tag Cluster on all its AWS resources. Deployments with different
## names can share an account.
# lambdafs_cluster_name: "{{ lookup('ansible.builtin.env', 'LAMBDAFS_CLUSTER_NAME', default='lambdafs') }}"

## Value of the tag Project on all AWS resources of the deployment.
# lambdafs_project: LambdaFS

## AWS region. Unless it is set, AWS_REGION, AWS_DEFAULT_REGION and the AWS profile take precedence over the
## default. Only for AWS.
# lambdafs_region: us-east-1

## Additional tags for the AWS resources of the deployment. Unless it is set, the deployment keeps the tags that
## it has. {} removes them. Only for AWS.
# lambdafs_tags: null

## Directory on the control node for the state of the deployment, such as passwords and pinned host keys.
## LAMBDAFS_STATE_DIR sets its parent directory.
# lambdafs_state_dir: >-
#   {{ lookup('ansible.builtin.env', 'LAMBDAFS_STATE_DIR')
#      or '~/.local/state/lambdafs' | expanduser }}/{{ lambdafs_cluster_name }}

## Where passwords, keys and certificates of the deployment are stored. folder uses only lambdafs_state_dir.
## parameter_store also stores them encrypted in AWS Systems Manager Parameter Store, so that other control nodes
## and AWX share them. Only for AWS. One of folder, parameter_store.
# lambdafs_state_store: folder

### Where the deployment runs

## aws creates the VMs and the Kubernetes cluster. none uses the hosts of your inventory and your
## lambdafs_kubeconfig, and makes no request to AWS; see docs/own_machines.md. One of aws, none.
# lambdafs_cloud: aws

## On your own machines, the network on which the hosts reach each other, such as 10.10.1.0/24. If empty, each
## host uses the address that SSH first connected to. Set it before the first run.
# lambdafs_subnet: ""

## On your own machines, whether an nftables table on each host closes the deployment's ports to all but its
## hosts, the Kubernetes nodes that can run NameNodes, and lambdafs_operator_cidrs. false removes the table.
# lambdafs_firewall: true

### Selects the defaults for counts, instance types and disks

## Selects the defaults for numbers and types of VMs. paper is the size of upstream's setup script, with about a
## quarter of the NameNode vCPUs of the λFS paper; see docs/paper.md. trial is the smallest size in which
## everything works, for less than 2 dollars an hour. One of paper, trial.
# lambdafs_size: paper

### Stops the deployment this long after the last playbook that used it

## A timer in AWS stops the deployment this long after the last playbook that used it, for example 8h, from 5m to
## 30d. never removes the timer. If empty, a deployment keeps the duration that it has, and a new one has none.
## Only for AWS.
# lambdafs_stop_after: ""

### The software of λFS and HopsFS where upstream's AMIs are not available

## Directory on the control node, or URL, of a software bundle with Hadoop, Java, the basic test and the
## benchmark utility; see docs/software.md. If empty, a deployment keeps its software. A new one, or none, uses
## that of upstream's AMIs, which exist in us-east-1 only.
# lambdafs_software: "{{ lookup('ansible.builtin.env', 'LAMBDAFS_SOFTWARE') }}"

### The number of serverless NameNode deployments: znodes, tables, actions and hdfs-site.xml derive from it

## Number of serverless NameNode deployments. ZooKeeper's trees, NDB's tables, OpenWhisk's actions and the HDFS
## settings all derive from this number. 20 by default, 4 with lambdafs_size=trial.
# lambdafs_namenode_deployments: 20

## Whether to remove the znodes, tables and actions of deployments beyond lambdafs_namenode_deployments. Without
## it, a smaller number is rejected.
# lambdafs_namenode_prune: false

### Behavior of the file systems that benchmarks depend on

## Percentage of requests that λFS clients send over HTTP although they have a TCP connection, 0 to 100.
## OpenWhisk sees only HTTP requests, so with 0 it does not add NameNodes under load.
# lambdafs_random_http_percent: 1

## Whether λFS clients resubmit a request, reads and writes alike, to another NameNode when it takes more than
## twice the recent mean latency and at least 50 ms.
# lambdafs_straggler_mitigation: false

## Number of λFS's NameNode deployments that receive all creates and no reads. At least one deployment is left
## for reads. With 0, every deployment serves both.
# lambdafs_write_only_deployments: 2

## Precision of the access times of files in λFS and HopsFS, in milliseconds. 0 turns them off, so that a read
## never writes to NDB.
# lambdafs_access_time_precision_ms: 0

## Whether λFS's NameNodes cache metadata, as in the λFS paper. Reads are then faster, but can return deleted or
## outdated entries. Experiments ignore it and turn the cache on while they measure λFS.
# lambdafs_namenode_cache: false

## Whether HopsFS NameNodes cache metadata and clients select a NameNode by the hash of the parent directory.
## This is the system that the λFS paper calls HopsFS+Cache. Experiments ignore it and set the cache for each
## system that they measure.
# lambdafs_hopsfs_cache: false

## RPC handler threads of each HopsFS NameNode. 200 by default, 32 with lambdafs_size=trial.
# lambdafs_hopsfs_handlers: 200

### NDB, the metadata database

## Number of data nodes in a node group, 1 to 4. Each holds a copy of the group's data. Cannot change after the
## first start of the database.
# lambdafs_ndb_replicas: 2

## Name of the database that holds λFS's metadata. Unless it is set, an existing deployment keeps its database.
# lambdafs_ndb_database: vanilla_hopsfs

## Name of the database that holds HopsFS's metadata. Unless it is set, an existing deployment keeps its
## database, and roles in your own playbooks use λFS's. In a shared database, the two systems ignore each other's
## subtree locks, so do not use both on the same paths.
# lambdafs_hopsfs_database: hopsfs_metadata

## Database account of the file systems.
# lambdafs_ndb_user: hops

## Password of lambdafs_ndb_user, for example from Ansible Vault. If empty, one is generated once and stored in
## ndb_password in lambdafs_state_dir, readable only by its owner.
# lambdafs_ndb_password: ""

### Network

## IDs of two existing private subnets in different Availability Zones to deploy into. NDB runs in the first. The
## deployment then creates no subnet, gateway, route or public address, and lambdafs_connection must be private
## or bastion. Only for AWS.
# lambdafs_subnet_ids: []

## ID of an existing VPC to use. The deployment creates its subnets in it, and never deletes the VPC. If empty,
## the VPC named lambdafs_vpc_name is used, and created if it does not exist. Only for AWS.
# lambdafs_vpc_id: ""

## Name of the VPC. Only for AWS.
# lambdafs_vpc_name: LambdaFS_VPC

## CIDR block of the VPC. Only for AWS.
# lambdafs_vpc_cidr: 10.0.0.0/16

## Two Availability Zones of the region for the subnets. If empty, the first two that support EKS and offer all
## instance types of the deployment. Only for AWS.
# lambdafs_availability_zones: []

## Whether clients, HopsFS NameNodes and invoker nodes run in the Availability Zone of NDB, that of the first
## subnet. In two zones, chance affects the latencies. Unless it is set, an existing deployment keeps its zones.
## Existing invoker nodes do not move. Only for AWS.
# lambdafs_single_zone: true

## CIDR blocks of the public subnets, one per Availability Zone. Only for AWS.
# lambdafs_public_subnet_cidrs:
#   - "{{ lambdafs_vpc_cidr | ansible.utils.ipsubnet(20, 0) }}"
#   - "{{ lambdafs_vpc_cidr | ansible.utils.ipsubnet(20, 1) }}"

## CIDR blocks of the private subnets, one per Availability Zone. Only for AWS.
# lambdafs_private_subnet_cidrs:
#   - "{{ lambdafs_vpc_cidr | ansible.utils.ipsubnet(20, 8) }}"
#   - "{{ lambdafs_vpc_cidr | ansible.utils.ipsubnet(20, 9) }}"

## Whether the private subnets reach the internet through a NAT gateway, which AWS charges by the hour. Only for
## AWS.
# lambdafs_nat_gateway: true

## Name of the security group of all VMs. If its VPC already has a group of that name, a hyphen and
## lambdafs_cluster_name are appended. Only for AWS.
# lambdafs_security_group_name: lambda-fs-security-group

## On AWS, the CIDR blocks that may connect to the VMs over SSH and to the private endpoint of the Kubernetes
## API. The public ones are the default of lambdafs_eks_endpoint_cidrs. If empty, SSH is open to the public
## address of this control node, as lambdafs_operator_address_url reports it. That requires
## lambdafs_connection=public. On your own machines, the further IPv4 addresses and networks that
## lambdafs_firewall admits to all ports of the deployment.
# lambdafs_operator_cidrs: []

## URL that returns the caller's public address; queried only if lambdafs_operator_cidrs is empty. Only for AWS.
# lambdafs_operator_address_url: https://checkip.amazonaws.com

## How long to wait, in seconds, for the NAT gateway to become available. Only for AWS.
# lambdafs_nat_gateway_timeout: 600

### SSH access to the VMs, and their host keys

## Whether Ansible connects to the VMs by public address, by private address, or by private address through a
## bastion. Only for AWS. One of public, private, bastion.
# lambdafs_connection: public

## Bastion as user@host; required if lambdafs_connection=bastion. Only for AWS.
# lambdafs_bastion: ""

## How the SSH host keys of the VMs are obtained. console reads them from the console output of each instance.
## first_contact trusts and pins the key that a VM presents at the first connection. Only for AWS. One of
## console, first_contact.
# lambdafs_host_keys: console

## How long to wait, in seconds, for the host keys to appear in the console output. Only for AWS.
# lambdafs_host_keys_timeout: 600

## How long to wait, in seconds, for a VM to accept SSH connections.
# lambdafs_ssh_timeout: 300

## Name of the EC2 key pair of the VMs; imported from lambdafs_ssh_public_key_file if it does not exist. Only for
## AWS.
# lambdafs_key_name: "{{ lambdafs_cluster_name }}-key"

## SSH user on the VMs. Only for AWS.
# lambdafs_ssh_user: ubuntu

## SSH private key for the VMs, readable only by its owner. Leave it empty for a key in ssh-agent, and set
## lambdafs_ssh_public_key. Only for AWS.
# lambdafs_ssh_private_key_file: "{{ '~/.ssh/id_ed25519' | expanduser }}"

## Public key that belongs to lambdafs_ssh_private_key_file. Only for AWS.
# lambdafs_ssh_public_key_file: "{{ lambdafs_ssh_private_key_file }}.pub"

## The public key itself, as a line of ssh-add -L, instead of lambdafs_ssh_public_key_file. Only for AWS.
# lambdafs_ssh_public_key: ""

## The public SSH keys of all operators, including yours. Every VM accepts them, and removing one revokes it.
## Only for AWS.
# lambdafs_operator_keys: []

### VMs, by tier

## How long to wait, in seconds, for the VMs to start or terminate. Only for AWS.
# lambdafs_instance_timeout: 600

## IOPS of each gp3 root volume of ZooKeeper, NDB and the drivers, 3000 to 80000. With 0, existing volumes keep
## their value and new ones get 3000. Only for AWS.
# lambdafs_root_volume_iops: 0

## Throughput in MiB/s of each gp3 root volume of ZooKeeper, NDB and the drivers, 125 to 2000. With 0, existing
## volumes keep their value and new ones get 125. Only for AWS.
# lambdafs_root_volume_throughput: 0

## IOPS of each gp3 data volume of ZooKeeper, NDB and the drivers, 3000 to 80000. With 0, existing volumes keep
## their value and new ones get 3000. Only for AWS.
# lambdafs_data_volume_iops: 0

## Throughput in MiB/s of each gp3 data volume of ZooKeeper, NDB and the drivers, 125 to 2000. With 0, existing
## volumes keep their value and new ones get 125. Only for AWS.
# lambdafs_data_volume_throughput: 0

## Number of ZooKeeper servers. Only for AWS. One of 1, 3, 5, 7.
# lambdafs_zookeeper_count: 3

## EC2 instance type of the ZooKeeper servers. r5.4xlarge by default, t3.small with lambdafs_size=trial. Only for
## AWS.
# lambdafs_zookeeper_instance_type: r5.4xlarge

## Private addresses of the ZooKeeper servers, by index; VMs beyond the list get any free address. λFS's NameNode
## image expects the default. Only for AWS.
# lambdafs_zookeeper_private_ips: >-
#   {{ [] if 'subnet-' in lambdafs_subnet_ids | string else ['10.0.8.233', '10.0.4.113', '10.0.14.89'] }}

## AMI of the ZooKeeper servers. ubuntu for official Ubuntu. If empty, upstream's AMI if it is available,
## otherwise official Ubuntu. Only for AWS.
# lambdafs_zookeeper_ami: ""

## Size in GiB of the root volume of the ZooKeeper servers. Only for AWS.
# lambdafs_zookeeper_root_volume_gib: 32

## Size in GiB of a separate data volume for the ZooKeeper servers; 0 for none. Only for AWS.
# lambdafs_zookeeper_data_volume_gib: 0

## Number of NDB management servers. Only for AWS.
# lambdafs_ndb_mgmd_count: 1

## EC2 instance type of the NDB management servers. r5.4xlarge by default, m5.large with lambdafs_size=trial.
## Only for AWS.
# lambdafs_ndb_mgmd_instance_type: r5.4xlarge

## Private addresses of the NDB management servers, by index; VMs beyond the list get any free address. λFS's
## NameNode image expects the default. Only for AWS.
# lambdafs_ndb_mgmd_private_ips: "{{ [] if 'subnet-' in lambdafs_subnet_ids | string else ['10.0.6.227'] }}"

## AMI of the NDB management servers. ubuntu for official Ubuntu. If empty, upstream's AMI if it is available,
## otherwise official Ubuntu. Only for AWS.
# lambdafs_ndb_mgmd_ami: ""

## Size in GiB of the root volume of the NDB management servers. Only for AWS.
# lambdafs_ndb_mgmd_root_volume_gib: 32

## Size in GiB of a separate data volume for the NDB management servers; 0 for none. Only for AWS.
# lambdafs_ndb_mgmd_data_volume_gib: 0

## Number of NDB data nodes. 4 by default, 2 with lambdafs_size=trial. Only for AWS.
# lambdafs_ndb_datanode_count: 4

## EC2 instance type of the NDB data nodes. r5.4xlarge by default, m5.large with lambdafs_size=trial. Only for
## AWS.
# lambdafs_ndb_datanode_instance_type: r5.4xlarge

## Private addresses of the NDB data nodes, by index; VMs beyond the list get any free address. Only for AWS.
# lambdafs_ndb_datanode_private_ips: []

## AMIs of the NDB data nodes, one for all or one for each. ubuntu for official Ubuntu. If empty, upstream's AMIs
## if they are available, otherwise official Ubuntu. Only for AWS.
# lambdafs_ndb_datanode_amis: []

## Size in GiB of the root volume of the NDB data nodes. Only for AWS.
# lambdafs_ndb_datanode_root_volume_gib: 32

## Size in GiB of a separate data volume for the NDB data nodes; 0 for none. 256 by default, 32 with
## lambdafs_size=trial. Only for AWS.
# lambdafs_ndb_datanode_data_volume_gib: 256

## Number of VMs for NDB SQL nodes; with 0 the SQL nodes run on the VMs of the management servers. Only for AWS.
# lambdafs_ndb_sql_count: 0

## EC2 instance type of the NDB SQL nodes. r5.4xlarge by default, m5.large with lambdafs_size=trial. Only for
## AWS.
# lambdafs_ndb_sql_instance_type: r5.4xlarge

## Private addresses of the NDB SQL nodes, by index; VMs beyond the list get any free address. Only for AWS.
# lambdafs_ndb_sql_private_ips: []

## AMI of the NDB SQL nodes. ubuntu for official Ubuntu. If empty, upstream's AMI if it is available, otherwise
## official Ubuntu. Only for AWS.
# lambdafs_ndb_sql_ami: ""

## Size in GiB of the root volume of the NDB SQL nodes. Only for AWS.
# lambdafs_ndb_sql_root_volume_gib: 32

## Size in GiB of a separate data volume for the NDB SQL nodes; 0 for none. Only for AWS.
# lambdafs_ndb_sql_data_volume_gib: 0

## Number of λFS client drivers. Only for AWS.
# lambdafs_driver_lambdafs_count: 1

## EC2 instance type of the λFS client drivers. r5.4xlarge by default, r5.large with lambdafs_size=trial. Only
## for AWS.
# lambdafs_driver_lambdafs_instance_type: r5.4xlarge

## Private addresses of the λFS client drivers, by index; VMs beyond the list get any free address. Only for AWS.
# lambdafs_driver_lambdafs_private_ips: []

## AMI of the λFS client drivers. ubuntu for official Ubuntu. If empty, upstream's AMI if it is available,
## otherwise official Ubuntu. Only for AWS.
# lambdafs_driver_lambdafs_ami: ""

## Size in GiB of the root volume of the λFS client drivers. Only for AWS.
# lambdafs_driver_lambdafs_root_volume_gib: 64

## Size in GiB of a separate data volume for the λFS client drivers; 0 for none. Only for AWS.
# lambdafs_driver_lambdafs_data_volume_gib: 0

## Number of HopsFS client drivers. Only for AWS.
# lambdafs_driver_hopsfs_count: 1

## EC2 instance type of the HopsFS client drivers. r5.4xlarge by default, r5.large with lambdafs_size=trial. Only
## for AWS.
# lambdafs_driver_hopsfs_instance_type: r5.4xlarge

## Private addresses of the HopsFS client drivers, by index; VMs beyond the list get any free address. Only for
## AWS.
# lambdafs_driver_hopsfs_private_ips: []

## AMI of the HopsFS client drivers. ubuntu for official Ubuntu. If empty, upstream's AMI if it is available,
## otherwise official Ubuntu. Only for AWS.
# lambdafs_driver_hopsfs_ami: ""

## Size in GiB of the root volume of the HopsFS client drivers. Only for AWS.
# lambdafs_driver_hopsfs_root_volume_gib: 64

## Size in GiB of a separate data volume for the HopsFS client drivers; 0 for none. Only for AWS.
# lambdafs_driver_hopsfs_data_volume_gib: 0

### Auto Scaling groups

## Whether new clients and HopsFS NameNodes are Spot Instances, which cost less, and which EC2 can terminate at
## any time. Running ones are kept until aws_scaling_refresh replaces them. Only for AWS.
# lambdafs_spot: false

## Number of λFS clients, the desired capacity of their Auto Scaling group. If empty, the group keeps its current
## size, which is 0 for a new group. Only for AWS.
# lambdafs_client_count: ""

## Maximum number of λFS clients in their Auto Scaling group. Only for AWS.
# lambdafs_client_max_count: 8

## EC2 instance type of the λFS clients. r5.4xlarge by default, m5.large with lambdafs_size=trial. Only for AWS.
# lambdafs_client_instance_type: r5.4xlarge

## AMI of the λFS clients. ubuntu for official Ubuntu. If empty, upstream's AMI if it is available, otherwise
## official Ubuntu. Only for AWS.
# lambdafs_client_ami: ""

## Size in GiB of the root volume of the λFS clients. Only for AWS.
# lambdafs_client_root_volume_gib: 64

## Number of HopsFS clients, the desired capacity of their Auto Scaling group. If empty, the group keeps its
## current size, which is 0 for a new group. Only for AWS.
# lambdafs_hopsfs_client_count: ""

## Maximum number of HopsFS clients in their Auto Scaling group. Only for AWS.
# lambdafs_hopsfs_client_max_count: 8

## EC2 instance type of the HopsFS clients. r5.4xlarge by default, m5.large with lambdafs_size=trial. Only for
## AWS.
# lambdafs_hopsfs_client_instance_type: r5.4xlarge

## AMI of the HopsFS clients. ubuntu for official Ubuntu. If empty, upstream's AMI if it is available, otherwise
## official Ubuntu. Only for AWS.
# lambdafs_hopsfs_client_ami: ""

## Size in GiB of the root volume of the HopsFS clients. Only for AWS.
# lambdafs_hopsfs_client_root_volume_gib: 64

## Number of HopsFS NameNodes, the desired capacity of their Auto Scaling group. If empty, the group keeps its
## current size, which is 0 for a new group. Only for AWS.
# lambdafs_hopsfs_namenode_count: ""

## Maximum number of HopsFS NameNodes in their Auto Scaling group. Only for AWS.
# lambdafs_hopsfs_namenode_max_count: 8

## EC2 instance type of the HopsFS NameNodes. r5.4xlarge by default, m5.large with lambdafs_size=trial. Only for
## AWS.
# lambdafs_hopsfs_namenode_instance_type: r5.4xlarge

## AMI of the HopsFS NameNodes. ubuntu for official Ubuntu. If empty, upstream's AMI if it is available,
## otherwise official Ubuntu. Only for AWS.
# lambdafs_hopsfs_namenode_ami: ""

## Size in GiB of the root volume of the HopsFS NameNodes. Only for AWS.
# lambdafs_hopsfs_namenode_root_volume_gib: 64

### EKS: the Kubernetes cluster that OpenWhisk runs on, and its two node groups

## Whether the deployment has an EKS cluster; without it the stages eks and openwhisk do nothing.
# lambdafs_eks: true

## Name of the EKS cluster. Only for AWS.
# lambdafs_eks_cluster_name: >-
#   {{ 'lambda-fs-eks-cluster' if lambdafs_cluster_name == 'lambdafs' else lambdafs_cluster_name ~ '-eks-cluster' }}

## Kubernetes version of the EKS cluster, such as "1.36", which AWS must still offer. With auto, a new cluster
## gets the newest version of EKS, and an existing one keeps its own. An existing cluster is upgraded only with
## -e confirm_eks_upgrade=<cluster name>, one minor version at a time. Only for AWS.
# lambdafs_eks_version: auto

## Whether the Kubernetes API is reachable from the internet. Only for AWS.
# lambdafs_eks_endpoint_public: true

## Whether the Kubernetes API has a private endpoint inside the VPC. Only for AWS.
# lambdafs_eks_endpoint_private: true

## Public CIDR blocks that may connect to the public endpoint of the Kubernetes API. auto is the public ones of
## lambdafs_operator_cidrs, or all addresses if that is empty. Only for AWS.
# lambdafs_eks_endpoint_cidrs: [auto]

## Control plane logs to send to CloudWatch, any of api, audit, authenticator, controllerManager and scheduler;
## AWS charges for them. Only for AWS.
# lambdafs_eks_logging: []

## How the EKS cluster grants access, through access entries (API), the ConfigMap aws-auth or both. AWS allows a
## change from CONFIG_MAP towards API, but not back. Only for AWS. One of API, API_AND_CONFIG_MAP, CONFIG_MAP.
# lambdafs_eks_authentication_mode: API_AND_CONFIG_MAP

## ARNs of IAM roles and users that administer the EKS cluster, in addition to its creator. Only for AWS.
# lambdafs_eks_admins: []

## Versions of EKS add-ons by name, such as v1.35.0-eksbuild.1. Others are created with their default version.
## Add-ons are vpc-cni, kube-proxy, coredns and aws-ebs-csi-driver. Only for AWS.
# lambdafs_eks_addon_versions: {}

## How EKS resolves conflicts with add-on settings that were changed in the cluster. Only for AWS. One of none,
## overwrite, preserve.
# lambdafs_eks_addon_conflicts: overwrite

## Name of the default StorageClass, whose volumes are encrypted EBS volumes of type gp3. Only for AWS.
# lambdafs_eks_storage_class: gp3

## How long to wait, in seconds, for the EKS cluster and for each of its node groups and add-ons. Only for AWS.
# lambdafs_eks_timeout: 1800

## Path of the EKS cluster's kubeconfig on the control node, for kubectl and Helm. With lambdafs_cloud=none, the
## kubeconfig of your own cluster, which is only read.
# lambdafs_kubeconfig: "{{ lambdafs_state_dir }}/kubeconfig"

## Number of core nodes, which run OpenWhisk itself. A size that an autoscaler chose is kept until this setting
## changes. 3 by default, 2 with lambdafs_size=trial. Only for AWS.
# lambdafs_eks_core_count: 3

## Minimum number of core nodes that an autoscaler may choose. Only for AWS.
# lambdafs_eks_core_min_count: 0

## Maximum number of core nodes that an autoscaler may choose. By default the value of lambdafs_eks_core_count.
## Only for AWS.
# lambdafs_eks_core_max_count: "{{ lambdafs_eks_core_count }}"

## EC2 instance type of the core nodes. r5.xlarge by default, r5.large with lambdafs_size=trial. Only for AWS.
# lambdafs_eks_core_instance_type: r5.xlarge

## AMI type of the core nodes, as EKS names it. Only for AWS.
# lambdafs_eks_core_ami_type: AL2023_x86_64_STANDARD

## Size in GiB of the root volume of the core nodes. Only for AWS.
# lambdafs_eks_core_disk_gib: 64

## Number of invoker nodes, which run the NameNodes. A size that an autoscaler chose is kept until this setting
## changes. 8 by default, 1 with lambdafs_size=trial. Only for AWS.
# lambdafs_eks_invoker_count: 8

## Minimum number of invoker nodes that an autoscaler may choose. Only for AWS.
# lambdafs_eks_invoker_min_count: 0

## Maximum number of invoker nodes that an autoscaler may choose. By default the value of
## lambdafs_eks_invoker_count. Only for AWS.
# lambdafs_eks_invoker_max_count: "{{ lambdafs_eks_invoker_count }}"

## EC2 instance type of the invoker nodes. r5.4xlarge by default, r5.2xlarge with lambdafs_size=trial. Only for
## AWS.
# lambdafs_eks_invoker_instance_type: r5.4xlarge

## AMI type of the invoker nodes, as EKS names it. Only for AWS.
# lambdafs_eks_invoker_ami_type: AL2023_x86_64_STANDARD

## Size in GiB of the root volume of the invoker nodes. 128 by default, 64 with lambdafs_size=trial. Only for
## AWS.
# lambdafs_eks_invoker_disk_gib: 128

### OpenWhisk, on the EKS cluster

## Kubernetes namespace of OpenWhisk.
# lambdafs_openwhisk_namespace: openwhisk

## Name of OpenWhisk's Helm release, which prefixes the names of its objects.
# lambdafs_openwhisk_release: owdev
