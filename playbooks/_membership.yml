---
# For plays that also run with --tags provision, which skips vms.yml
- name: Determine the members of each tier
  hosts: localhost
  connection: local
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  tags: [provision, compute]
  roles:
    - role: lambdafs.cluster.values
  tasks:
    - name: Compare the inventory's hosts with the counts
      ansible.builtin.import_role:
        name: lambdafs.cluster.preflight
        tasks_from: members.yml
