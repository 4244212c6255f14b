---
- name: Provision the network and the VMs
  hosts: localhost
  connection: local
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  tags: [provision]
  # The VMs are launched before NAT gateway and EKS cluster are created, and awaited afterwards: EC2 can refuse a launch
  # for reasons that no query reveals, such as capacity or an organization's policy
  vars:
    _aws_network_defers_nat: true
    _aws_compute_defers_wait: true
  pre_tasks:
    - name: End the play if the deployment is on your own machines
      ansible.builtin.meta: end_play
      when: not __lambdafs_on_aws
      tags: [always]
    - name: Check that an inventory is configured
      ansible.builtin.import_role:
        name: lambdafs.cluster.preflight
        tasks_from: inventory.yml
      tags: [compute, scaling]
    - name: Check the settings against the existing VMs
      ansible.builtin.import_role:
        name: lambdafs.cluster.aws_compute
        tasks_from: preflight.yml
      tags: [preflight]
    - name: Check the settings against the existing Auto Scaling groups
      ansible.builtin.import_role:
        name: lambdafs.cluster.aws_scaling
        tasks_from: preflight.yml
      tags: [preflight, scaling]
    - name: Check the EKS cluster before any VM is created
      ansible.builtin.include_role:
        name: lambdafs.cluster.aws_eks
        tasks_from: preflight.yml
        apply:
          tags: [provision, eks, preflight]
      when: lambdafs_eks | bool and _aws_compute_found is defined and _aws_compute_plan.create | length > 0
      tags: [preflight]
    - name: Check that new NDB VMs can get the cluster's version
      ansible.builtin.include_role:
        name: lambdafs.cluster.ndb_common
        tasks_from: new_hosts.yml
        apply:
          tags: [provision, preflight]
      when:
        - _aws_compute_found is defined and _aws_compute_plan.create | selectattr('tier', 'match', 'ndb_') | length > 0
        - (__lambdafs_ndb_mgmd_hosts + __lambdafs_ndb_datanode_hosts) | length > 0
      tags: [preflight]
  roles:
    - role: lambdafs.cluster.aws_network
      tags: [network]
    - role: lambdafs.cluster.aws_compute
      tags: [compute]
  tasks:
    - name: Start creating the NAT gateway
      ansible.builtin.include_role:
        name: lambdafs.cluster.aws_network
        tasks_from: nat_gateway.yml
        apply:
          tags: [provision, network, configure]
      when: __lambdafs_nat_gateway and _aws_network_found is defined and _aws_network_steps.values() is any
      tags: [network, configure]
    - name: Start creating the EKS cluster
      ansible.builtin.import_role:
        name: lambdafs.cluster.aws_eks
      tags: [eks]
    - name: Wait for the VMs
      ansible.builtin.import_role:
        name: lambdafs.cluster.aws_compute
        tasks_from: wait.yml
      tags: [compute, configure]
    - name: Create or update the Auto Scaling groups
      ansible.builtin.import_role:
        name: lambdafs.cluster.aws_scaling
      tags: [scaling]
    - name: Record the sizing of the Auto Scaling groups
      ansible.builtin.import_role:
        name: lambdafs.cluster.state
        tasks_from: sizing.yml
      vars:
        _state_sizing_stage: scaling
      tags: [scaling]
  post_tasks:
    - name: Refresh the inventory with the new VMs
      ansible.builtin.import_role:
        name: lambdafs.cluster.members
        tasks_from: refresh.yml
      tags: [compute, scaling]
