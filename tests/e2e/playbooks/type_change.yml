---
# Each task file of aws_compute that starts instances, on one instance whose type has changed or will change
- name: Start an instance with a new type
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Plan the change
      ansible.builtin.set_fact:
        _aws_compute_changes:
          resizing:
            localhost: "{{ new_type }}"

    - name: Run the tasks
      ansible.builtin.include_role:
        name: lambdafs.cluster.aws_compute
        tasks_from: "{{ tasks_file }}"
      vars:
        _aws_compute_state: running
        _aws_compute_components: [ZooKeeperVM]
        __aws_compute_security_group_id: unused
        _aws_compute_plan:
          start: "{{ [instance_id] + ([other_id] if other_id is defined else []) }}"
          resize: []
          retag: []
          stale: []
          down: []
          leaving: []
          create: []
          apply: []
