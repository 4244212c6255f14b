---
- name: Provision the AWS resources
  ansible.builtin.import_playbook: provision.yml

- name: Update the operators' SSH keys
  ansible.builtin.import_playbook: operator_keys.yml

- name: Resize VMs and file systems
  ansible.builtin.import_playbook: resize.yml

# Must precede the removal of the znodes and tables that these NameNodes use
- name: Stop the NameNodes of surplus deployments
  hosts: localhost
  connection: local
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  tags: [namenodes]
  tasks:
    - name: End the play unless deployments are pruned
      ansible.builtin.meta: end_play
      when: not lambdafs_namenode_prune | default(false) | bool

    - name: Stop the NameNodes
      ansible.builtin.include_role:
        name: lambdafs.cluster.eks_openwhisk
        tasks_from: stop_namenodes.yml
