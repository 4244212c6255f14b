---
# What every playbook does about the deadline, followed by one task that lasts until the file until_file exists
- name: Apply the deadline
  hosts: localhost
  connection: local
  gather_facts: false
  roles:
    - role: lambdafs.cluster.deadline
  tasks:
    - name: Wait for the test
      ansible.builtin.wait_for:
        path: "{{ until_file }}"
      when: until_file is defined
