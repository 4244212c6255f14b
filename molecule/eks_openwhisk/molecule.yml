---
# A cloud of its own (see docs/lab.md) in place of containers: the role needs an EKS cluster
platforms:
  - name: driver
    groups: [driver_lambdafs]
provisioner:
  inventory:
    host_vars:
      localhost: {ansible_python_interpreter: "{{ ansible_playbook_python }}"}
      driver:
        ansible_connection: ssh
        ansible_host: 10.79.0.10
        ansible_user: ubuntu
        ansible_ssh_private_key_file: "{{ lab_environment.LAMBDAFS_LAB_STATE }}/id_ed25519"
        ansible_ssh_common_args: >-
          -o UserKnownHostsFile={{ lab_environment.LAMBDAFS_LAB_STATE }}/known_hosts -o StrictHostKeyChecking=accept-new
    group_vars:
      all:
        lab_name: molecule-eks
        lab_subnet: 10.79.0.0/16
        lab_port: 5079
        lab_environment_file: "{{ lookup('ansible.builtin.env', 'MOLECULE_EPHEMERAL_DIRECTORY') }}/lab.json"
        lab_environment: "{{ lookup('ansible.builtin.file', lab_environment_file) | from_json }}"
        lambdafs_cluster_name: molecule
        lambdafs_region: "{{ lab_environment.AWS_DEFAULT_REGION }}"
        lambdafs_state_dir: "{{ lab_environment.LAMBDAFS_LAB_STATE }}/cluster"
        lambdafs_vpc_cidr: "{{ lab_subnet }}"
        lambdafs_operator_cidrs: [10.79.0.1/32]
        lambdafs_eks_endpoint_public: false
        lambdafs_nat_gateway: false
        lambdafs_eks_core_count: 1
        lambdafs_eks_invoker_count: 2
        lambdafs_namenode_deployments: 3
        eks_openwhisk_chart: "{{ lab_environment.LAMBDAFS_LAB_CHARTS }}/openwhisk"
        eks_openwhisk_chart_git: ""
        eks_openwhisk_timeout: 120
        eks_openwhisk_tls_names: ["*.us-east-1.elb.internal"]
        eks_openwhisk_invoker_replicas: 2
        # As on AWS, the API is called from a VM, which also has the jar
        eks_openwhisk_client: driver
        eks_openwhisk_namenode_jar: /home/ubuntu/namenode.jar
  playbooks:
    create: create.yml
    destroy: destroy.yml
# Check mode and a second run are the end-to-end tests', on a whole site
scenario:
  test_sequence:
    - destroy
    - syntax
    - create
    - converge
    - verify
    - destroy
