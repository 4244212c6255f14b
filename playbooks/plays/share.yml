---
# Ends a run that may have created passwords, keys or configurations, so that other control nodes get them
- name: Save the deployment state
  hosts: localhost
  connection: local
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  tags: [always]
  roles:
    - role: lambdafs.cluster.values
  tasks:
    - name: End the play if the state is not shared
      ansible.builtin.meta: end_play
      when: lambdafs_state_store == 'folder'

    - name: Save the state to the shared store
      ansible.builtin.include_role:
        name: lambdafs.cluster.state
        tasks_from: save.yml
