---
- name: Record the number of NameNode deployments and replicas
  <<: &on_control_node
    hosts: localhost
    connection: local
    become: false
    become_user: root
    strategy: ansible.builtin.linear
    gather_facts: false
  tags: [ndb, namenodes]
  tasks:
    - name: Record the sizing of the metadata
      ansible.builtin.import_role:
        name: lambdafs.cluster.state
        tasks_from: sizing.yml
      vars:
        _state_sizing_stage: metadata
      when: __lambdafs_on_aws
    - name: Record the interrupted operations that this run has finished
      ansible.builtin.import_role:
        name: lambdafs.cluster.state
        tasks_from: operation.yml
      vars:
        _state_finished: "{{ _state_unfinished.finished_by_site }}"
      when: _state_unfinished.finished_by_site | default({}) | length > 0

- name: Discard the old database password
  ansible.builtin.import_playbook: old_password.yml

- name: Save the deployment state
  ansible.builtin.import_playbook: share.yml

- name: Verify the deployment
  ansible.builtin.import_playbook: verify_tiers.yml

- name: Update the tags, and report what is left to do or how to log in
  <<: *on_control_node
  tasks:
    # Last, because EKS and Kubernetes create resources until now
    - name: Update the tags of all resources
      ansible.builtin.import_role:
        name: lambdafs.cluster.state
        tasks_from: tags.yml
      tags: [provision]

    - name: Fail if a volume has to wait
      ansible.builtin.import_role:
        name: lambdafs.cluster.aws_compute
        tasks_from: check_modified.yml
      tags: [provision, compute]

    - name: Print the commands for SSH and kubectl
      ansible.builtin.debug:
        msg: "{{ (['To log in:'] + __lambdafs_login_commands) | join('\n  ') }}"
      when: __lambdafs_login_commands | length > 0 and awx_job_id is not defined # a job's files are deleted
      tags: [verify]
