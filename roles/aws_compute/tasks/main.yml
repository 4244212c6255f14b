---
- name: Plan the VM changes unless an earlier plan has nothing to create
  ansible.builtin.include_tasks:
    file: preflight.yml
    apply:
      tags: [compute, preflight]
  when: _aws_compute_found is not defined or _aws_compute_plan.create | length > 0
  tags: [preflight]

- name: Record the sizing before any VM is created
  ansible.builtin.import_tasks: sizing.yml
  tags: [configure]

# Otherwise an Auto Scaling group could take the address of a missing VM
- name: Reserve the fixed private IP addresses
  lambdafs.cluster._ec2_address_reservations:
    region: "{{ lambdafs_region }}"
    addresses: "{{ _aws_compute_plan.reserve }}"
    tags: "{{ __lambdafs_tags }}"
  when:
    - __lambdafs_subnet_ids | length == 0
    - _aws_compute_plan.reserve | length > 0
    - __aws_compute_has_network
  tags: [configure]

- name: End the role if the VMs are up to date
  ansible.builtin.meta: end_role
  when: __aws_compute_steps.values() is not any
  tags: [configure]

- name: Check that the network of the new VMs exists
  ansible.builtin.assert:
    that: __aws_compute_has_network or ansible_check_mode
    fail_msg: >-
      Found no security group or subnet of {{ lambdafs_cluster_name }} for the new VMs, expected its network: run site.yml,
      or only site.yml --tags network, first.
    quiet: true
  when: __aws_compute_steps.instances
  tags: [configure]

- name: Create the key pair
  when: __aws_compute_steps.key_pair
  tags: [configure]
  block:
    - name: Check whether an EC2 key pair with this name exists
      amazon.aws.ec2_key_info:
        region: "{{ lambdafs_region }}"
        filters:
          key-name: "{{ lambdafs_key_name }}"
      register: __aws_compute_key_pair

    # An existing key pair is used as it is. With the deployment's tags, teardown would delete it
    - name: Import the SSH public key as an EC2 key pair
      lambdafs.cluster._aws_retry:
        module: amazon.aws.ec2_key
        region: "{{ lambdafs_region }}"
        name: "{{ lambdafs_key_name }}"
        key_material: "{{ __lambdafs_ssh_public_key }}"
        force: false
        tags: "{{ __lambdafs_tags | combine({'Name': lambdafs_key_name}) }}"
        purge_tags: false
      when:
        - lambdafs_ssh_public_key is truthy or __lambdafs_ssh_public_key_file is file
        - __aws_compute_key_pair.keypairs | length == 0

- name: Create and start the VMs
  ansible.builtin.include_tasks:
    file: instances.yml
    apply:
      tags: [compute, configure]
  when: __aws_compute_steps.instances
  tags: [configure]

- name: Update the size and performance of the volumes
  ansible.builtin.include_tasks:
    file: volumes.yml
    apply:
      tags: [compute, configure]
  when: __aws_compute_steps.volumes
  tags: [configure]

# provision.yml defers this until it has started creating the NAT gateway and the EKS cluster
- name: Wait for the VMs
  ansible.builtin.include_tasks:
    file: wait.yml
    apply:
      tags: [compute, configure]
  when: __aws_compute_steps.wait
  tags: [configure]
