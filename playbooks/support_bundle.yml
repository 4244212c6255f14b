---
# Writes one archive for a bug report. What cannot be reached is listed in it, and does not fail the run
- name: Check tags and limit
  ansible.builtin.import_playbook: plays/scope.yml
  vars:
    __scope:
      playbook: support_bundle
      hosts: [localhost]

- name: Load the deployment state
  ansible.builtin.import_playbook: plays/state.yml
  vars:
    state_lock: false

- name: Prepare the support bundle
  <<: &on_control_node
    hosts: localhost
    connection: local
    become: false
    become_user: root
    strategy: ansible.builtin.linear
    gather_facts: false
  tasks:
    - name: Check the settings and prepare SSH access
      ansible.builtin.import_role:
        name: lambdafs.cluster.support_bundle
        tasks_from: prepare.yml

# In parallel, so that an unreachable VM delays no other host
- name: Collect from the VMs and from Kubernetes
  hosts: localhost:all
  become: false
  become_user: root
  any_errors_fatal: false
  gather_facts: false
  strategy: ansible.builtin.free
  roles:
    - role: lambdafs.cluster.members
  tasks:
    - name: Collect from each host
      ansible.builtin.import_role:
        name: lambdafs.cluster.support_bundle
        tasks_from: collect.yml

- name: Write the support bundle
  <<: *on_control_node
  roles:
    - role: lambdafs.cluster.support_bundle
