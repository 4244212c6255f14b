---
# upgrade.yml imports this part of site.yml
- name: Install the software on the hosts
  ansible.builtin.import_playbook: stage_install.yml

- name: Set up ZooKeeper and NDB
  ansible.builtin.import_playbook: stage_zookeeper_ndb.yml

- name: Route the private subnets
  ansible.builtin.import_playbook: private_routes.yml

- name: Install Hadoop on the Auto Scaling groups
  ansible.builtin.import_playbook: install_scaling_groups.yml
