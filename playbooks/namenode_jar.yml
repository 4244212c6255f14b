---
# Deploys only the jar and the JVM options of λFS's NameNodes, and invokes one of them
- name: Check tags and limit
  ansible.builtin.import_playbook: plays/scope.yml
  vars:
    __scope:
      playbook: namenode_jar
      hosts: [localhost]

# A misspelled setting would leave the old jar in place, which starts too
- name: Check the settings
  <<: &on_control_node
    hosts: localhost
    connection: local
    become: false
    become_user: root
    strategy: ansible.builtin.linear
    gather_facts: false
  roles:
    - role: lambdafs.cluster.values
  tasks:
    - name: Check the settings
      lambdafs.cluster._validate_settings:

- name: Load the deployment state
  ansible.builtin.import_playbook: plays/state.yml

- name: Load the inventory and host keys
  ansible.builtin.import_playbook: plays/vms.yml

- name: Check for unfinished operations
  ansible.builtin.import_playbook: plays/unfinished.yml

- name: Check the software of the drivers, which may provide the jar
  ansible.builtin.import_playbook: plays/software.yml
  when: eks_openwhisk_namenode_jar | default('') | lambdafs.cluster._or_empty in ['', 'none']

- name: Deploy the NameNode jar
  <<: *on_control_node
  tasks:
    - name: Register the jar, and invoke a NameNode
      ansible.builtin.import_role:
        name: lambdafs.cluster.eks_openwhisk
        tasks_from: deploy_jar.yml

- name: Turn off the metadata caches of an interrupted experiment
  ansible.builtin.import_playbook: plays/unfinished.yml
  vars:
    _state_checkpoint: second

- name: Save the deployment state
  ansible.builtin.import_playbook: plays/share.yml
