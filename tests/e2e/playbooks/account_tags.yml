---
# The resources of account_lifecycle.yml, account_eks.yml and the deadline, and what site.yml does to their tags at its end
- name: Check the account
  hosts: localhost
  connection: local
  gather_facts: false
  vars:
    lambdafs_eks: false # the cluster has no Kubernetes API
  roles:
    - role: lambdafs.cluster.preflight

- name: Create or update the resources
  ansible.builtin.import_playbook: ../../../playbooks/plays/provision.yml

- name: Apply the deadline
  ansible.builtin.import_playbook: ../../../playbooks/plays/stop_after.yml

- name: Finish the EKS cluster
  ansible.builtin.import_playbook: account_eks.yml

- name: Update the tags
  hosts: localhost
  connection: local
  gather_facts: false
  tags: [provision]
  tasks:
    - name: Update the tags of all resources
      ansible.builtin.import_role:
        name: lambdafs.cluster.state
        tasks_from: tags.yml
