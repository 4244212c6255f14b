---
- name: Route the private subnets through the NAT gateway
  hosts: localhost
  connection: local
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  tags: [provision, network]
  tasks:
    - name: End the play if the deployment is on your own machines
      ansible.builtin.meta: end_play
      when: not __lambdafs_on_aws
      tags: [always]
    - name: Route the private subnets
      ansible.builtin.import_role:
        name: lambdafs.cluster.aws_network
        tasks_from: private_routes.yml
