---
# Day 2: rotates the certificates, keys and passwords that are due, while the deployment is in use
- name: Check tags and limit
  ansible.builtin.import_playbook: plays/scope.yml
  vars:
    __scope:
      playbook: renew
      internal: [configure, driver, health, install, namenodes, openwhisk, preflight, service]
      hosts: [localhost, all]

- name: Prepare the cost report of a failed run
  ansible.builtin.import_playbook: plays/cost_report.yml

- name: Load the deployment state
  ansible.builtin.import_playbook: plays/state.yml

- name: Load the inventory and host keys
  ansible.builtin.import_playbook: plays/vms.yml

- name: Check for unfinished operations
  ansible.builtin.import_playbook: plays/unfinished.yml

- name: Check the software of the drivers
  ansible.builtin.import_playbook: plays/software.yml

- name: Inspect the database account
  hosts: ndb_mgmd:ndb_sql:!without_sql_node
  <<: &on_vms
    become: true
    become_user: root
    strategy: ansible.builtin.linear
    gather_facts: false
    any_errors_fatal: true
    max_fail_percentage: 0
  roles:
    - role: lambdafs.cluster.members
  tasks:
    - name: Query the state of the account's password
      ansible.builtin.import_role:
        name: lambdafs.cluster.ndb_sql
        tasks_from: inspect_password.yml

- name: Generate the certificates, keys and passwords that are due
  <<: &on_control_node
    hosts: localhost
    connection: local
    become: false
    become_user: root
    strategy: ansible.builtin.linear
    gather_facts: false
  roles:
    - role: lambdafs.cluster.renew

- name: Make the drivers trust the old and the new certificate
  hosts: driver_lambdafs
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  any_errors_fatal: true
  max_fail_percentage: 0
  roles:
    - role: lambdafs.cluster.values
  tasks:
    - &certificate
      name: Write the certificate
      ansible.builtin.include_role:
        name: lambdafs.cluster.eks_openwhisk
        tasks_from: client.yml
      when: "'certificate' in hostvars['localhost'].renew_due"

- name: Make the drivers use the old and the new SSH key
  hosts: driver_lambdafs:driver_hopsfs
  <<: *on_vms
  roles:
    - role: lambdafs.cluster.values
  tasks:
    - name: Keep the current SSH key during the rotation
      ansible.builtin.include_role:
        name: lambdafs.cluster.driver_vm
        tasks_from: keep_old_key.yml
      when: "'ssh_key' in hostvars['localhost'].renew_due"

- name: Make NDB accept the old and the new password
  hosts: ndb_mgmd:ndb_sql:!without_sql_node
  <<: *on_vms
  roles:
    - role: lambdafs.cluster.members
  tasks:
    - name: Set the password of the database account
      ansible.builtin.include_role:
        name: lambdafs.cluster.ndb_sql
        tasks_from: account.yml
      when: "'ndb_password' in hostvars['localhost'].renew_due"

- name: Update the certificate, key and password of OpenWhisk and the λFS NameNodes
  ansible.builtin.import_playbook: plays/openwhisk.yml
  when: hostvars['localhost'].renew_due | intersect(['certificate', 'namenode_key', 'ndb_password']) | length > 0

- name: Update the password and keys of drivers, clients and HopsFS NameNodes
  ansible.builtin.import_playbook: plays/drivers.yml
  vars:
    __drivers_skipped: "{{ hostvars['localhost'].renew_due is subset(['certificate']) }}"

- name: Discard the old database password
  ansible.builtin.import_playbook: plays/old_password.yml
  when: "'ndb_password' in hostvars['localhost'].renew_due"

- name: Revoke the old SSH key
  hosts: client_lambdafs:client_hopsfs:driver_lambdafs:driver_hopsfs
  <<: *on_vms
  roles:
    - role: lambdafs.cluster.values
  tasks:
    - name: Remove the old SSH key
      ansible.builtin.include_role:
        name: lambdafs.cluster.driver_vm
        tasks_from: discard_old_key.yml
      when: "'ssh_key' in hostvars['localhost'].renew_due"

- name: Discard the old certificate and record the rotation
  <<: *on_control_node
  roles:
    - role: lambdafs.cluster.values
  tasks:
    - name: Delete the old certificate from the state directory
      ansible.builtin.include_role:
        name: lambdafs.cluster.eks_openwhisk
        tasks_from: discard_old_certificate.yml
      when: "'certificate' in renew_due"
    - name: Record that the rotation has finished
      ansible.builtin.import_role:
        name: lambdafs.cluster.state
        tasks_from: operation.yml
      vars:
        _state_finished:
          rotation: [namenode_key, ndb_password]

- name: Make the drivers trust only the new certificate
  hosts: driver_lambdafs
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  any_errors_fatal: true
  max_fail_percentage: 0
  roles:
    - role: lambdafs.cluster.values
  tasks:
    - *certificate

- name: Save the deployment state
  ansible.builtin.import_playbook: plays/share.yml
