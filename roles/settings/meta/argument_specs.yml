---
argument_specs:
  settings:
    short_description: Settings that the roles of this collection share
    description:
      - Defines the settings of a deployment, which every other role reads.
      - The role does nothing by itself; the other roles get its values through the role C(lambdafs.cluster.values).
      - The entry point is not called main, because the role preflight validates these settings once per run.
    author:
      - lambdafs.cluster developers (@lambdafs)
    version_added: 0.1.0
    options:
      lambdafs_cluster_name:
        type: str
        default: "{{ lookup('ansible.builtin.env', 'LAMBDAFS_CLUSTER_NAME', default='lambdafs') }}"
        description:
          - Name of this deployment, the value of the tag C(Cluster) on all its AWS resources.
          - Deployments with different names can share an account.
      lambdafs_project:
        type: str
        default: LambdaFS
        description:
          - Value of the tag C(Project) on all AWS resources of the deployment.
      lambdafs_region:
        type: str
        default: us-east-1
        description:
          - AWS region.
          - Unless it is set, E(AWS_REGION), E(AWS_DEFAULT_REGION) and the AWS profile take precedence over the default.
          - Only for AWS.
      lambdafs_tags:
        type: dict
        default: null
        description:
          - Additional tags for the AWS resources of the deployment.
          - Unless it is set, the deployment keeps the tags that it has. V({}) removes them. Only for AWS.
      lambdafs_state_dir:
        type: path
        default: >-
          {{ lookup('ansible.builtin.env', 'LAMBDAFS_STATE_DIR')
             or '~/.local/state/lambdafs' | expanduser }}/{{ lambdafs_cluster_name }}
        description:
          - Directory on the control node for the state of the deployment, such as passwords and pinned host keys.
          - E(LAMBDAFS_STATE_DIR) sets its parent directory.
      lambdafs_state_store:
        type: str
        choices: [folder, parameter_store]
        default: folder
        description:
          - Where passwords, keys and certificates of the deployment are stored. V(folder) uses only O(lambdafs_state_dir).
            V(parameter_store) also stores them encrypted in AWS Systems Manager Parameter Store, so that other control
            nodes and AWX share them. Only for AWS.
      lambdafs_cloud:
        type: str
        choices: [aws, none]
        default: aws
        version_added: 0.6.0
        description:
          - V(aws) creates the VMs and the Kubernetes cluster. V(none) uses the hosts of your inventory and your
            O(lambdafs_kubeconfig), and makes no request to AWS; see docs/own_machines.md.
      lambdafs_subnet:
        type: str
        default: ""
        version_added: 0.7.0
        description:
          - On your own machines, the network on which the hosts reach each other, such as V(10.10.1.0/24). If empty, each
            host uses the address that SSH first connected to. Set it before the first run.
      lambdafs_firewall:
        type: bool
        default: true
        version_added: 0.10.0
        description:
          - On your own machines, whether an nftables table on each host closes the deployment's ports to all but its hosts,
            the Kubernetes nodes that can run NameNodes, and O(lambdafs_operator_cidrs). V(false) removes the table.
      lambdafs_size:
        type: str
        choices: [paper, trial]
        default: paper
        description:
          - Selects the defaults for numbers and types of VMs. V(paper) is the size of upstream's setup script, with about a
            quarter of the NameNode vCPUs of the λFS paper; see C(docs/paper.md). V(trial) is the smallest size in which
            everything works, for less than 2 dollars an hour.
      lambdafs_stop_after:
        type: raw
        default: ""
        description:
          - A timer in AWS stops the deployment this long after the last playbook that used it, for example V(8h), from V(5m)
            to V(30d). V(never) removes the timer. If empty, a deployment keeps the duration that it has, and a new one has none.
          - Only for AWS.
      lambdafs_software:
        type: str
        default: "{{ lookup('ansible.builtin.env', 'LAMBDAFS_SOFTWARE') }}"
        description:
          - Directory on the control node, or URL, of a software bundle with Hadoop, Java, the basic test and the benchmark
            utility; see C(docs/software.md). If empty, a deployment keeps its software. A new one, or V(none), uses that of
            upstream's AMIs, which exist in us-east-1 only.
      lambdafs_namenode_deployments:
        type: int
        description:
          - Number of serverless NameNode deployments.
          - ZooKeeper's trees, NDB's tables, OpenWhisk's actions and the HDFS settings all derive from this number.
          - V(20) by default, V(4) with O(lambdafs_size=trial).
      lambdafs_namenode_prune:
        type: bool
        default: false
        description:
          - Whether to remove the znodes, tables and actions of deployments beyond O(lambdafs_namenode_deployments).
            Without it, a smaller number is rejected.
      lambdafs_random_http_percent:
        type: float
        default: 1
        description:
          - Percentage of requests that λFS clients send over HTTP although they have a TCP connection, 0 to 100.
          - OpenWhisk sees only HTTP requests, so with V(0) it does not add NameNodes under load.
      lambdafs_straggler_mitigation:
        type: bool
        default: false
        description:
          - Whether λFS clients resubmit a request, reads and writes alike, to another NameNode when it takes more than twice
            the recent mean latency and at least 50 ms.
      lambdafs_write_only_deployments:
        type: int
        default: 2
        description:
          - Number of λFS's NameNode deployments that receive all creates and no reads. At least one deployment is left for
            reads. With V(0), every deployment serves both.
      lambdafs_access_time_precision_ms:
        type: int
        default: 0
        description:
          - Precision of the access times of files in λFS and HopsFS, in milliseconds. V(0) turns them off, so that a read
            never writes to NDB.
      lambdafs_namenode_cache:
        type: bool
        default: false
        description:
          - Whether λFS's NameNodes cache metadata, as in the λFS paper. Reads are then faster, but can return deleted or
            outdated entries.
          - Experiments ignore it and turn the cache on while they measure λFS.
      lambdafs_hopsfs_cache:
        type: bool
        default: false
        description:
          - Whether HopsFS NameNodes cache metadata and clients select a NameNode by the hash of the parent directory. This is
            the system that the λFS paper calls HopsFS+Cache.
          - Experiments ignore it and set the cache for each system that they measure.
      lambdafs_hopsfs_handlers:
        type: int
        description:
          - RPC handler threads of each HopsFS NameNode.
          - V(200) by default, V(32) with O(lambdafs_size=trial).
      lambdafs_ndb_replicas:
        type: int
        default: 2
        description:
          - Number of data nodes in a node group, 1 to 4. Each holds a copy of the group's data.
          - Cannot change after the first start of the database.
      lambdafs_ndb_database:
        type: str
        default: vanilla_hopsfs
        description:
          - Name of the database that holds λFS's metadata.
          - Unless it is set, an existing deployment keeps its database.
      lambdafs_hopsfs_database:
        type: str
        default: hopsfs_metadata
        description:
          - Name of the database that holds HopsFS's metadata.
          - Unless it is set, an existing deployment keeps its database, and roles in your own playbooks use λFS's.
          - In a shared database, the two systems ignore each other's subtree locks, so do not use both on the same paths.
      lambdafs_ndb_user:
        type: str
        default: hops
        description:
          - Database account of the file systems.
      lambdafs_ndb_password:
        type: str
        no_log: true
        default: ""
        description:
          - Password of O(lambdafs_ndb_user), for example from Ansible Vault.
          - If empty, one is generated once and stored in C(ndb_password) in O(lambdafs_state_dir), readable only by its owner.
      lambdafs_subnet_ids:
        type: list
        elements: str
        default: []
        description:
          - IDs of two existing private subnets in different Availability Zones to deploy into. NDB runs in the first.
          - The deployment then creates no subnet, gateway, route or public address, and O(lambdafs_connection) must be
            V(private) or V(bastion). Only for AWS.
      lambdafs_vpc_id:
        type: str
        default: ""
        description:
          - ID of an existing VPC to use. The deployment creates its subnets in it, and never deletes the VPC.
          - If empty, the VPC named O(lambdafs_vpc_name) is used, and created if it does not exist. Only for AWS.
      lambdafs_vpc_name:
        type: str
        default: LambdaFS_VPC
        description:
          - Name of the VPC. Only for AWS.
      lambdafs_vpc_cidr:
        type: str
        default: 10.0.0.0/16
        description:
          - CIDR block of the VPC. Only for AWS.
      lambdafs_availability_zones:
        type: list
        elements: str
        default: []
        description:
          - Two Availability Zones of the region for the subnets.
          - If empty, the first two that support EKS and offer all instance types of the deployment. Only for AWS.
      lambdafs_single_zone:
        type: bool
        default: true
        description:
          - Whether clients, HopsFS NameNodes and invoker nodes run in the Availability Zone of NDB, that of the first subnet.
            In two zones, chance affects the latencies.
          - Unless it is set, an existing deployment keeps its zones. Existing invoker nodes do not move.
          - Only for AWS.
      lambdafs_public_subnet_cidrs:
        type: list
        elements: str
        default:
          - "{{ lambdafs_vpc_cidr | ansible.utils.ipsubnet(20, 0) }}"
          - "{{ lambdafs_vpc_cidr | ansible.utils.ipsubnet(20, 1) }}"
        description:
          - CIDR blocks of the public subnets, one per Availability Zone. Only for AWS.
      lambdafs_private_subnet_cidrs:
        type: list
        elements: str
        default:
          - "{{ lambdafs_vpc_cidr | ansible.utils.ipsubnet(20, 8) }}"
          - "{{ lambdafs_vpc_cidr | ansible.utils.ipsubnet(20, 9) }}"
        description:
          - CIDR blocks of the private subnets, one per Availability Zone. Only for AWS.
      lambdafs_nat_gateway:
        type: bool
        default: true
        description:
          - Whether the private subnets reach the internet through a NAT gateway, which AWS charges by the hour.
          - Only for AWS.
      lambdafs_security_group_name:
        type: str
        default: lambda-fs-security-group
        description:
          - Name of the security group of all VMs. If its VPC already has a group of that name, a hyphen and
            O(lambdafs_cluster_name) are appended. Only for AWS.
      lambdafs_operator_cidrs:
        type: list
        elements: str
        default: []
        description:
          - On AWS, the CIDR blocks that may connect to the VMs over SSH and to the private endpoint of the Kubernetes API.
            The public ones are the default of O(lambdafs_eks_endpoint_cidrs).
          - If empty, SSH is open to the public address of this control node, as O(lambdafs_operator_address_url) reports it.
            That requires O(lambdafs_connection=public).
          - On your own machines, the further IPv4 addresses and networks that O(lambdafs_firewall) admits to all ports of the
            deployment.
      lambdafs_operator_address_url:
        type: str
        default: https://checkip.amazonaws.com
        description:
          - URL that returns the caller's public address; queried only if O(lambdafs_operator_cidrs) is empty.
          - Only for AWS.
      lambdafs_nat_gateway_timeout:
        type: int
        default: 600
        description:
          - How long to wait, in seconds, for the NAT gateway to become available. Only for AWS.
      lambdafs_connection:
        type: str
        choices: [public, private, bastion]
        default: public
        description:
          - Whether Ansible connects to the VMs by public address, by private address, or by private address through a bastion.
          - Only for AWS.
      lambdafs_bastion:
        type: str
        default: ""
        description:
          - Bastion as C(user@host); required if O(lambdafs_connection=bastion). Only for AWS.
      lambdafs_host_keys:
        type: str
        choices: [console, first_contact]
        default: console
        description:
          - How the SSH host keys of the VMs are obtained.
          - V(console) reads them from the console output of each instance.
          - V(first_contact) trusts and pins the key that a VM presents at the first connection. Only for AWS.
      lambdafs_host_keys_timeout:
        type: int
        default: 600
        description:
          - How long to wait, in seconds, for the host keys to appear in the console output. Only for AWS.
      lambdafs_ssh_timeout:
        type: int
        default: 300
        description:
          - How long to wait, in seconds, for a VM to accept SSH connections.
      lambdafs_key_name:
        type: str
        default: "{{ lambdafs_cluster_name }}-key"
        description:
          - Name of the EC2 key pair of the VMs; imported from O(lambdafs_ssh_public_key_file) if it does not exist.
          - Only for AWS.
      lambdafs_ssh_user:
        type: str
        default: ubuntu
        description:
          - SSH user on the VMs. Only for AWS.
      lambdafs_ssh_private_key_file:
        type: path
        default: "{{ '~/.ssh/id_ed25519' | expanduser }}"
        description:
          - SSH private key for the VMs, readable only by its owner. Leave it empty for a key in ssh-agent,
            and set O(lambdafs_ssh_public_key). Only for AWS.
      lambdafs_ssh_public_key_file:
        type: path
        default: "{{ lambdafs_ssh_private_key_file }}.pub"
        description:
          - Public key that belongs to O(lambdafs_ssh_private_key_file). Only for AWS.
      lambdafs_ssh_public_key:
        type: str
        default: ""
        description:
          - The public key itself, as a line of C(ssh-add -L), instead of O(lambdafs_ssh_public_key_file). Only for AWS.
      lambdafs_operator_keys:
        type: list
        elements: str
        default: []
        description:
          - The public SSH keys of all operators, including yours. Every VM accepts them, and removing one revokes it.
          - Only for AWS.
      lambdafs_instance_timeout:
        type: int
        default: 600
        description:
          - How long to wait, in seconds, for the VMs to start or terminate. Only for AWS.
      lambdafs_root_volume_iops:
        type: int
        default: 0
        description:
          - IOPS of each gp3 root volume of ZooKeeper, NDB and the drivers, 3000 to 80000.
          - With V(0), existing volumes keep their value and new ones get 3000. Only for AWS.
      lambdafs_root_volume_throughput:
        type: int
        default: 0
        description:
          - Throughput in MiB/s of each gp3 root volume of ZooKeeper, NDB and the drivers, 125 to 2000.
          - With V(0), existing volumes keep their value and new ones get 125. Only for AWS.
      lambdafs_data_volume_iops:
        type: int
        default: 0
        description:
          - IOPS of each gp3 data volume of ZooKeeper, NDB and the drivers, 3000 to 80000.
          - With V(0), existing volumes keep their value and new ones get 3000. Only for AWS.
      lambdafs_data_volume_throughput:
        type: int
        default: 0
        description:
          - Throughput in MiB/s of each gp3 data volume of ZooKeeper, NDB and the drivers, 125 to 2000.
          - With V(0), existing volumes keep their value and new ones get 125. Only for AWS.
      lambdafs_zookeeper_count:
        type: int
        choices: [1, 3, 5, 7]
        default: 3
        description:
          - Number of ZooKeeper servers. Only for AWS.
      lambdafs_zookeeper_instance_type:
        type: str
        description:
          - EC2 instance type of the ZooKeeper servers.
          - V(r5.4xlarge) by default, V(t3.small) with O(lambdafs_size=trial). Only for AWS.
      lambdafs_zookeeper_private_ips:
        type: list
        elements: str
        default: >-
          {{ [] if 'subnet-' in lambdafs_subnet_ids | string else ['10.0.8.233', '10.0.4.113', '10.0.14.89'] }}
        description:
          - Private addresses of the ZooKeeper servers, by index; VMs beyond the list get any free address.
          - λFS's NameNode image expects the default. Only for AWS.
      lambdafs_zookeeper_ami:
        type: str
        default: ""
        description:
          - AMI of the ZooKeeper servers.
          - V(ubuntu) for official Ubuntu. If empty, upstream's AMI if it is available, otherwise official Ubuntu.
          - Only for AWS.
      lambdafs_zookeeper_root_volume_gib:
        type: int
        default: 32
        description:
          - Size in GiB of the root volume of the ZooKeeper servers. Only for AWS.
      lambdafs_zookeeper_data_volume_gib:
        type: int
        default: 0
        description:
          - Size in GiB of a separate data volume for the ZooKeeper servers; 0 for none. Only for AWS.
      lambdafs_ndb_mgmd_count:
        type: int
        default: 1
        description:
          - Number of NDB management servers. Only for AWS.
      lambdafs_ndb_mgmd_instance_type:
        type: str
        description:
          - EC2 instance type of the NDB management servers.
          - V(r5.4xlarge) by default, V(m5.large) with O(lambdafs_size=trial). Only for AWS.
      lambdafs_ndb_mgmd_private_ips:
        type: list
        elements: str
        default: "{{ [] if 'subnet-' in lambdafs_subnet_ids | string else ['10.0.6.227'] }}"
        description:
          - Private addresses of the NDB management servers, by index; VMs beyond the list get any free address.
          - λFS's NameNode image expects the default. Only for AWS.
      lambdafs_ndb_mgmd_ami:
        type: str
        default: ""
        description:
          - AMI of the NDB management servers.
          - V(ubuntu) for official Ubuntu. If empty, upstream's AMI if it is available, otherwise official Ubuntu.
          - Only for AWS.
      lambdafs_ndb_mgmd_root_volume_gib:
        type: int
        default: 32
        description:
          - Size in GiB of the root volume of the NDB management servers. Only for AWS.
      lambdafs_ndb_mgmd_data_volume_gib:
        type: int
        default: 0
        description:
          - Size in GiB of a separate data volume for the NDB management servers; 0 for none. Only for AWS.
      lambdafs_ndb_datanode_count:
        type: int
        description:
          - Number of NDB data nodes.
          - V(4) by default, V(2) with O(lambdafs_size=trial). Only for AWS.
      lambdafs_ndb_datanode_instance_type:
        type: str
        description:
          - EC2 instance type of the NDB data nodes.
          - V(r5.4xlarge) by default, V(m5.large) with O(lambdafs_size=trial). Only for AWS.
      lambdafs_ndb_datanode_private_ips:
        type: list
        elements: str
        default: []
        description:
          - Private addresses of the NDB data nodes, by index; VMs beyond the list get any free address. Only for AWS.
      lambdafs_ndb_datanode_amis:
        type: list
        elements: str
        default: []
        description:
          - AMIs of the NDB data nodes, one for all or one for each.
          - V(ubuntu) for official Ubuntu. If empty, upstream's AMIs if they are available, otherwise official Ubuntu.
          - Only for AWS.
      lambdafs_ndb_datanode_root_volume_gib:
        type: int
        default: 32
        description:
          - Size in GiB of the root volume of the NDB data nodes. Only for AWS.
      lambdafs_ndb_datanode_data_volume_gib:
        type: int
        description:
          - Size in GiB of a separate data volume for the NDB data nodes; 0 for none.
          - V(256) by default, V(32) with O(lambdafs_size=trial). Only for AWS.
      lambdafs_ndb_sql_count:
        type: int
        default: 0
        description:
          - Number of VMs for NDB SQL nodes; with 0 the SQL nodes run on the VMs of the management servers.
          - Only for AWS.
      lambdafs_ndb_sql_instance_type:
        type: str
        description:
          - EC2 instance type of the NDB SQL nodes.
          - V(r5.4xlarge) by default, V(m5.large) with O(lambdafs_size=trial). Only for AWS.
      lambdafs_ndb_sql_private_ips:
        type: list
        elements: str
        default: []
        description:
          - Private addresses of the NDB SQL nodes, by index; VMs beyond the list get any free address. Only for AWS.
      lambdafs_ndb_sql_ami:
        type: str
        default: ""
        description:
          - AMI of the NDB SQL nodes.
          - V(ubuntu) for official Ubuntu. If empty, upstream's AMI if it is available, otherwise official Ubuntu.
          - Only for AWS.
      lambdafs_ndb_sql_root_volume_gib:
        type: int
        default: 32
        description:
          - Size in GiB of the root volume of the NDB SQL nodes. Only for AWS.
      lambdafs_ndb_sql_data_volume_gib:
        type: int
        default: 0
        description:
          - Size in GiB of a separate data volume for the NDB SQL nodes; 0 for none. Only for AWS.
      lambdafs_driver_lambdafs_count:
        type: int
        default: 1
        description:
          - Number of λFS client drivers. Only for AWS.
      lambdafs_driver_lambdafs_instance_type:
        type: str
        description:
          - EC2 instance type of the λFS client drivers.
          - V(r5.4xlarge) by default, V(r5.large) with O(lambdafs_size=trial). Only for AWS.
      lambdafs_driver_lambdafs_private_ips:
        type: list
        elements: str
        default: []
        description:
          - Private addresses of the λFS client drivers, by index; VMs beyond the list get any free address.
          - Only for AWS.
      lambdafs_driver_lambdafs_ami:
        type: str
        default: ""
        description:
          - AMI of the λFS client drivers.
          - V(ubuntu) for official Ubuntu. If empty, upstream's AMI if it is available, otherwise official Ubuntu.
          - Only for AWS.
      lambdafs_driver_lambdafs_root_volume_gib:
        type: int
        default: 64
        description:
          - Size in GiB of the root volume of the λFS client drivers. Only for AWS.
      lambdafs_driver_lambdafs_data_volume_gib:
        type: int
        default: 0
        description:
          - Size in GiB of a separate data volume for the λFS client drivers; 0 for none. Only for AWS.
      lambdafs_driver_hopsfs_count:
        type: int
        default: 1
        description:
          - Number of HopsFS client drivers. Only for AWS.
      lambdafs_driver_hopsfs_instance_type:
        type: str
        description:
          - EC2 instance type of the HopsFS client drivers.
          - V(r5.4xlarge) by default, V(r5.large) with O(lambdafs_size=trial). Only for AWS.
      lambdafs_driver_hopsfs_private_ips:
        type: list
        elements: str
        default: []
        description:
          - Private addresses of the HopsFS client drivers, by index; VMs beyond the list get any free address.
          - Only for AWS.
      lambdafs_driver_hopsfs_ami:
        type: str
        default: ""
        description:
          - AMI of the HopsFS client drivers.
          - V(ubuntu) for official Ubuntu. If empty, upstream's AMI if it is available, otherwise official Ubuntu.
          - Only for AWS.
      lambdafs_driver_hopsfs_root_volume_gib:
        type: int
        default: 64
        description:
          - Size in GiB of the root volume of the HopsFS client drivers. Only for AWS.
      lambdafs_driver_hopsfs_data_volume_gib:
        type: int
        default: 0
        description:
          - Size in GiB of a separate data volume for the HopsFS client drivers; 0 for none. Only for AWS.
      lambdafs_spot:
        type: bool
        default: false
        description:
          - Whether new clients and HopsFS NameNodes are Spot Instances, which cost less, and which EC2 can terminate at any
            time. Running ones are kept until C(aws_scaling_refresh) replaces them.
          - Only for AWS.
      lambdafs_client_count:
        type: str
        default: ""
        description:
          - Number of λFS clients, the desired capacity of their Auto Scaling group.
          - If empty, the group keeps its current size, which is 0 for a new group. Only for AWS.
      lambdafs_client_max_count:
        type: int
        default: 8
        description:
          - Maximum number of λFS clients in their Auto Scaling group. Only for AWS.
      lambdafs_client_instance_type:
        type: str
        description:
          - EC2 instance type of the λFS clients.
          - V(r5.4xlarge) by default, V(m5.large) with O(lambdafs_size=trial). Only for AWS.
      lambdafs_client_ami:
        type: str
        default: ""
        description:
          - AMI of the λFS clients.
          - V(ubuntu) for official Ubuntu. If empty, upstream's AMI if it is available, otherwise official Ubuntu.
          - Only for AWS.
      lambdafs_client_root_volume_gib:
        type: int
        default: 64
        description:
          - Size in GiB of the root volume of the λFS clients. Only for AWS.
      lambdafs_hopsfs_client_count:
        type: str
        default: ""
        description:
          - Number of HopsFS clients, the desired capacity of their Auto Scaling group.
          - If empty, the group keeps its current size, which is 0 for a new group. Only for AWS.
      lambdafs_hopsfs_client_max_count:
        type: int
        default: 8
        description:
          - Maximum number of HopsFS clients in their Auto Scaling group. Only for AWS.
      lambdafs_hopsfs_client_instance_type:
        type: str
        description:
          - EC2 instance type of the HopsFS clients.
          - V(r5.4xlarge) by default, V(m5.large) with O(lambdafs_size=trial). Only for AWS.
      lambdafs_hopsfs_client_ami:
        type: str
        default: ""
        description:
          - AMI of the HopsFS clients.
          - V(ubuntu) for official Ubuntu. If empty, upstream's AMI if it is available, otherwise official Ubuntu.
          - Only for AWS.
      lambdafs_hopsfs_client_root_volume_gib:
        type: int
        default: 64
        description:
          - Size in GiB of the root volume of the HopsFS clients. Only for AWS.
      lambdafs_hopsfs_namenode_count:
        type: str
        default: ""
        description:
          - Number of HopsFS NameNodes, the desired capacity of their Auto Scaling group.
          - If empty, the group keeps its current size, which is 0 for a new group. Only for AWS.
      lambdafs_hopsfs_namenode_max_count:
        type: int
        default: 8
        description:
          - Maximum number of HopsFS NameNodes in their Auto Scaling group. Only for AWS.
      lambdafs_hopsfs_namenode_instance_type:
        type: str
        description:
          - EC2 instance type of the HopsFS NameNodes.
          - V(r5.4xlarge) by default, V(m5.large) with O(lambdafs_size=trial). Only for AWS.
      lambdafs_hopsfs_namenode_ami:
        type: str
        default: ""
        description:
          - AMI of the HopsFS NameNodes.
          - V(ubuntu) for official Ubuntu. If empty, upstream's AMI if it is available, otherwise official Ubuntu.
          - Only for AWS.
      lambdafs_hopsfs_namenode_root_volume_gib:
        type: int
        default: 64
        description:
          - Size in GiB of the root volume of the HopsFS NameNodes. Only for AWS.
      lambdafs_eks:
        type: bool
        default: true
        description:
          - Whether the deployment has an EKS cluster; without it the stages eks and openwhisk do nothing.
      lambdafs_eks_cluster_name:
        type: str
        default: >-
          {{ 'lambda-fs-eks-cluster' if lambdafs_cluster_name == 'lambdafs' else lambdafs_cluster_name ~ '-eks-cluster' }}
        description:
          - Name of the EKS cluster. Only for AWS.
      lambdafs_eks_version:
        type: str
        default: auto
        description:
          - Kubernetes version of the EKS cluster, such as V("1.36"), which AWS must still offer.
          - With V(auto), a new cluster gets the newest version of EKS, and an existing one keeps its own.
          - An existing cluster is upgraded only with C(-e confirm_eks_upgrade=<cluster name>), one minor version at a time.
          - Only for AWS.
      lambdafs_eks_endpoint_public:
        type: bool
        default: true
        description:
          - Whether the Kubernetes API is reachable from the internet. Only for AWS.
      lambdafs_eks_endpoint_private:
        type: bool
        default: true
        description:
          - Whether the Kubernetes API has a private endpoint inside the VPC. Only for AWS.
      lambdafs_eks_endpoint_cidrs:
        type: list
        elements: str
        default: [auto]
        description:
          - Public CIDR blocks that may connect to the public endpoint of the Kubernetes API.
          - V(auto) is the public ones of O(lambdafs_operator_cidrs), or all addresses if that is empty. Only for AWS.
      lambdafs_eks_logging:
        type: list
        elements: str
        default: []
        description:
          - Control plane logs to send to CloudWatch, any of V(api), V(audit), V(authenticator),
            V(controllerManager) and V(scheduler); AWS charges for them. Only for AWS.
      lambdafs_eks_authentication_mode:
        type: str
        choices: [API, API_AND_CONFIG_MAP, CONFIG_MAP]
        default: API_AND_CONFIG_MAP
        description:
          - How the EKS cluster grants access, through access entries (V(API)), the ConfigMap aws-auth or both.
          - AWS allows a change from V(CONFIG_MAP) towards V(API), but not back. Only for AWS.
      lambdafs_eks_admins:
        type: list
        elements: str
        default: []
        description:
          - ARNs of IAM roles and users that administer the EKS cluster, in addition to its creator. Only for AWS.
      lambdafs_eks_addon_versions:
        type: dict
        default: {}
        description:
          - Versions of EKS add-ons by name, such as V(v1.35.0-eksbuild.1). Others are created with their default version.
          - Add-ons are C(vpc-cni), C(kube-proxy), C(coredns) and C(aws-ebs-csi-driver). Only for AWS.
      lambdafs_eks_addon_conflicts:
        type: str
        choices: [none, overwrite, preserve]
        default: overwrite
        description:
          - How EKS resolves conflicts with add-on settings that were changed in the cluster. Only for AWS.
      lambdafs_eks_storage_class:
        type: str
        default: gp3
        description:
          - Name of the default StorageClass, whose volumes are encrypted EBS volumes of type gp3. Only for AWS.
      lambdafs_eks_timeout:
        type: int
        default: 1800
        description:
          - How long to wait, in seconds, for the EKS cluster and for each of its node groups and add-ons. Only for AWS.
      lambdafs_kubeconfig:
        type: path
        default: "{{ lambdafs_state_dir }}/kubeconfig"
        description:
          - Path of the EKS cluster's kubeconfig on the control node, for kubectl and Helm. With O(lambdafs_cloud=none),
            the kubeconfig of your own cluster, which is only read.
      lambdafs_eks_core_count:
        type: int
        description:
          - Number of core nodes, which run OpenWhisk itself.
          - A size that an autoscaler chose is kept until this setting changes.
          - V(3) by default, V(2) with O(lambdafs_size=trial). Only for AWS.
      lambdafs_eks_core_min_count:
        type: int
        default: 0
        description:
          - Minimum number of core nodes that an autoscaler may choose. Only for AWS.
      lambdafs_eks_core_max_count:
        type: int
        description:
          - Maximum number of core nodes that an autoscaler may choose.
          - By default the value of O(lambdafs_eks_core_count). Only for AWS.
      lambdafs_eks_core_instance_type:
        type: str
        description:
          - EC2 instance type of the core nodes.
          - V(r5.xlarge) by default, V(r5.large) with O(lambdafs_size=trial). Only for AWS.
      lambdafs_eks_core_ami_type:
        type: str
        default: AL2023_x86_64_STANDARD
        description:
          - AMI type of the core nodes, as EKS names it. Only for AWS.
      lambdafs_eks_core_disk_gib:
        type: int
        default: 64
        description:
          - Size in GiB of the root volume of the core nodes. Only for AWS.
      lambdafs_eks_invoker_count:
        type: int
        description:
          - Number of invoker nodes, which run the NameNodes.
          - A size that an autoscaler chose is kept until this setting changes.
          - V(8) by default, V(1) with O(lambdafs_size=trial). Only for AWS.
      lambdafs_eks_invoker_min_count:
        type: int
        default: 0
        description:
          - Minimum number of invoker nodes that an autoscaler may choose. Only for AWS.
      lambdafs_eks_invoker_max_count:
        type: int
        description:
          - Maximum number of invoker nodes that an autoscaler may choose.
          - By default the value of O(lambdafs_eks_invoker_count). Only for AWS.
      lambdafs_eks_invoker_instance_type:
        type: str
        description:
          - EC2 instance type of the invoker nodes.
          - V(r5.4xlarge) by default, V(r5.2xlarge) with O(lambdafs_size=trial). Only for AWS.
      lambdafs_eks_invoker_ami_type:
        type: str
        default: AL2023_x86_64_STANDARD
        description:
          - AMI type of the invoker nodes, as EKS names it. Only for AWS.
      lambdafs_eks_invoker_disk_gib:
        type: int
        description:
          - Size in GiB of the root volume of the invoker nodes.
          - V(128) by default, V(64) with O(lambdafs_size=trial). Only for AWS.
      lambdafs_openwhisk_namespace:
        type: str
        default: openwhisk
        description:
          - Kubernetes namespace of OpenWhisk.
      lambdafs_openwhisk_release:
        type: str
        default: owdev
        description:
          - Name of OpenWhisk's Helm release, which prefixes the names of its objects.
