---
# Settings that name things of a real AWS account, set back to their defaults in case deployment.yml changes them
lambdafs_subnet_ids: []
lambdafs_vpc_id: ""
lambdafs_public_subnet_cidrs:
  - "{{ lambdafs_vpc_cidr | ansible.utils.ipsubnet(20, 0) }}"
  - "{{ lambdafs_vpc_cidr | ansible.utils.ipsubnet(20, 1) }}"
lambdafs_private_subnet_cidrs:
  - "{{ lambdafs_vpc_cidr | ansible.utils.ipsubnet(20, 8) }}"
  - "{{ lambdafs_vpc_cidr | ansible.utils.ipsubnet(20, 9) }}"
lambdafs_operator_cidrs: []
lambdafs_operator_keys: []
lambdafs_connection: public
lambdafs_ssh_user: ubuntu
lambdafs_ssh_public_key_file: "{{ lambdafs_ssh_private_key_file }}.pub"
lambdafs_ssh_public_key: ""
lambdafs_ndb_datanode_private_ips: []
lambdafs_ndb_sql_private_ips: []
lambdafs_driver_lambdafs_private_ips: []
lambdafs_driver_hopsfs_private_ips: []
lambdafs_zookeeper_ami: ""
lambdafs_ndb_mgmd_ami: ""
lambdafs_ndb_sql_ami: ""
lambdafs_driver_lambdafs_ami: ""
lambdafs_driver_hopsfs_ami: ""
lambdafs_client_ami: ""
lambdafs_hopsfs_client_ami: ""
lambdafs_hopsfs_namenode_ami: ""
lambdafs_ndb_datanode_amis: []
lambdafs_software: "{{ lookup('ansible.builtin.env', 'LAMBDAFS_SOFTWARE') }}"
eks_openwhisk_chart: helm/openwhisk
