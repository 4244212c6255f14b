---
- name: Provision the network and the VMs
  hosts: localhost
  connection: local
  gather_facts: false
  tags: [provision]
  pre_tasks:
    - name: Look for an inventory
      ansible.builtin.import_role:
        name: lambdafs.cluster.preflight
        tasks_from: inventory.yml
      tags: [compute, scaling]
    - name: Refuse what contradicts the live VMs before the first change
      ansible.builtin.import_role:
        name: lambdafs.cluster.aws_compute
        tasks_from: preflight.yml
      tags: [preflight]
    - name: Refuse what contradicts the live scaling groups
      ansible.builtin.import_role:
        name: lambdafs.cluster.aws_scaling
        tasks_from: preflight.yml
      tags: [preflight, scaling]
  roles:
    - role: lambdafs.cluster.aws_network
      tags: [network]
    - role: lambdafs.cluster.aws_eks
      tags: [eks]
    - role: lambdafs.cluster.aws_compute
      tags: [compute]
    - role: lambdafs.cluster.aws_scaling
      tags: [scaling]
  post_tasks:
    - name: Find the VMs that were made
      ansible.builtin.import_role:
        name: lambdafs.cluster.preflight
        tasks_from: refresh.yml
      tags: [compute, scaling]
