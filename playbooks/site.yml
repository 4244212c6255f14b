---
- name: Check tags and limit
  ansible.builtin.import_playbook: plays/scope.yml
  vars:
    __scope:
      playbook: site
      parts: [provision, configure, verify, zookeeper, ndb, eks, openwhisk, driver, namenodes, network, compute, scaling,
              preflight, install, service, health]
      skippable: [provision, verify, zookeeper, ndb, eks, openwhisk, driver]
      # A limit would prune only some of znodes, tables and actions
      hosts: "{{ ['localhost', 'all'] if lambdafs_namenode_prune | default(false) | bool else ['localhost'] }}"

- name: Check the settings, the AWS account and the deployment state
  ansible.builtin.import_playbook: plays/stage_check.yml

- name: Provision the network and the VMs
  ansible.builtin.import_playbook: plays/stage_provision.yml

- name: Install the software on the hosts
  ansible.builtin.import_playbook: plays/stage_install.yml

- name: Set up ZooKeeper and NDB
  ansible.builtin.import_playbook: plays/stage_zookeeper_ndb.yml

- name: Set up EKS
  ansible.builtin.import_playbook: plays/stage_eks.yml

- name: Set up OpenWhisk and λFS's NameNodes
  ansible.builtin.import_playbook: plays/openwhisk.yml

- name: Set up the drivers, the clients and HopsFS's NameNodes
  ansible.builtin.import_playbook: plays/drivers.yml

- name: Record and verify the deployment
  ansible.builtin.import_playbook: plays/stage_verify.yml
