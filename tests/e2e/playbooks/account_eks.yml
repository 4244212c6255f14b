---
# What the stage eks does in AWS, without a Kubernetes API
- name: Finish the EKS cluster
  hosts: localhost
  connection: local
  gather_facts: false
  roles:
    - role: lambdafs.cluster.values
  tasks:
    - name: Run the task files that need only AWS
      ansible.builtin.include_role:
        name: lambdafs.cluster.aws_eks
        tasks_from: "{{ part }}"
      loop: "{{ ['main', 'connect', 'nodes', 'access', 'addons'] + (['health'] if awaits | default(false) else []) }}"
      loop_control:
        loop_var: part
