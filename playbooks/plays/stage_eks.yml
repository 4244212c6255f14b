---
# provision.yml has requested the cluster. The work that does not need it comes first, while AWS creates it
- name: Route the private subnets
  ansible.builtin.import_playbook: private_routes.yml

- name: Install Hadoop on the Auto Scaling groups
  ansible.builtin.import_playbook: install_scaling_groups.yml

- name: Check the software of the drivers
  ansible.builtin.import_playbook: software.yml
  tags: [openwhisk, namenodes, service]

- name: Record the software of the deployment
  ansible.builtin.import_playbook: record_software.yml

- name: Terminate surplus VMs
  ansible.builtin.import_playbook: retire.yml

- name: Finish the EKS cluster
  ansible.builtin.import_playbook: eks.yml
