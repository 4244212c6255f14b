---
# Starts a stopped deployment. site.yml starts stopped VMs and restores the sizes of Auto Scaling and node groups. With the
# tag of a tier it works only on running VMs, so that tier's VMs are started first.
- name: Check tags and limit
  ansible.builtin.import_playbook: plays/scope.yml
  vars:
    __scope:
      playbook: start
      parts: [zookeeper, ndb, driver, eks, openwhisk, provision, compute, scaling]
      skippable: [verify]
      internal: [configure, health, install, namenodes, network, preflight, service]
      hosts: [localhost, all]

- name: Prepare the cost report of a failed run
  ansible.builtin.import_playbook: plays/cost_report.yml

- name: Start the instances of the selected tiers
  hosts: localhost
  connection: local
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  vars:
    _aws_compute_state: running
    _aws_eks_restores_sizes: true
  tasks:
    - name: Check that no setting is ignored
      lambdafs.cluster._validate_sources:
      tags: [always]
    - name: Check the identity of the deployment
      ansible.builtin.import_role:
        name: lambdafs.cluster.state
        tasks_from: identity.yml
      tags: [always]
    - name: Check the existence and the release of the deployment
      ansible.builtin.import_role:
        name: lambdafs.cluster.state
        tasks_from: deployment.yml
      tags: [always]
    - name: Apply the deadline before any instance is started
      ansible.builtin.include_role:
        name: lambdafs.cluster.deadline
        rolespec_validate: false
        apply:
          tags: [always]
      vars:
        _deadline_waits: true
      tags: [always]
    - name: Start ZooKeeper
      ansible.builtin.import_role: &start
        name: lambdafs.cluster.aws_compute
        tasks_from: power.yml
      vars:
        _aws_compute_components: "{{ 'zookeeper' | lambdafs.cluster._components(scaled=false) }}"
      tags: [never, zookeeper]
    - name: Start NDB
      ansible.builtin.import_role: *start
      vars:
        _aws_compute_components: "{{ 'ndb' | lambdafs.cluster._components(scaled=false) }}"
      tags: [never, ndb]
    - name: Start the drivers
      ansible.builtin.import_role: *start
      vars:
        _aws_compute_components: "{{ 'driver' | lambdafs.cluster._components(scaled=false) }}"
      tags: [never, driver]
    - name: Start the EKS nodes
      ansible.builtin.import_role:
        name: lambdafs.cluster.aws_eks
        tasks_from: finish.yml
      when: lambdafs_eks | bool
      tags: [never, openwhisk]
    - name: Refresh the inventory with the started VMs
      ansible.builtin.meta: refresh_inventory
      tags: [never, zookeeper, ndb, driver]

- name: Start and verify the deployment
  ansible.builtin.import_playbook: site.yml
  vars:
    __scope_nested: true
    _aws_eks_restores_sizes: true
