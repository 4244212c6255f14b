---
- name: Check tags and limit
  ansible.builtin.import_playbook: _scope.yml
  vars:
    __scope:
      playbook: site
      parts: [provision, configure, verify, zookeeper, ndb, eks, openwhisk, driver, namenodes, network, compute, scaling,
              preflight, install, service, health]
      skippable: [provision, verify, zookeeper, ndb, eks, openwhisk, driver]
      # A limit would prune only some of znodes, tables and actions
      hosts: "{{ ['localhost', 'all'] if lambdafs_namenode_prune | default(false) | bool else ['localhost'] }}"

- name: Prepare the cost report of a failed run
  ansible.builtin.import_playbook: _cost_report.yml

- name: Run the preflight checks
  ansible.builtin.import_playbook: preflight.yml

- name: Load the deployment state
  ansible.builtin.import_playbook: state.yml

- name: Check for unfinished operations
  ansible.builtin.import_playbook: _unfinished.yml
  vars:
    _state_checkpoint: first

- name: Provision the AWS resources
  ansible.builtin.import_playbook: provision.yml

- name: Resize VMs and file systems
  ansible.builtin.import_playbook: _resize.yml

- name: Stop the NameNodes of surplus deployments
  ansible.builtin.import_playbook: _prune.yml

- name: Configure ZooKeeper and NDB
  ansible.builtin.import_playbook: configure.yml

- name: Check the software of the drivers
  ansible.builtin.import_playbook: _software.yml
  tags: [openwhisk, namenodes, service]

- name: Record the software of the deployment
  hosts: localhost
  connection: local
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  tags: [always]
  tasks:
    - name: Record the software that this run has installed or found on the drivers
      ansible.builtin.include_role:
        name: lambdafs.cluster.driver_vm
        tasks_from: record.yml
        rolespec_validate: false
      vars:
        __drivers: "{{ groups['driver_lambdafs'] | default([]) + groups['driver_hopsfs'] | default([]) }}"
      when:
        - __lambdafs_software_tags is defined
        - >-
          __drivers | map('extract', hostvars, '_driver_vm_state_is_current') | select('defined') | length > 0
          or __drivers | map('extract', hostvars, '_driver_vm_build') | select('defined') | length > 0

- name: Terminate surplus VMs
  ansible.builtin.import_playbook: retire.yml

- name: Set up EKS
  ansible.builtin.import_playbook: eks.yml

- name: Set up OpenWhisk
  ansible.builtin.import_playbook: openwhisk.yml

- name: Set up the file systems
  ansible.builtin.import_playbook: drivers.yml

- name: Record the number of NameNode deployments and replicas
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
    - name: Record the interrupted operations that this run has finished
      ansible.builtin.import_role:
        name: lambdafs.cluster.state
        tasks_from: operation.yml
        rolespec_validate: false
      vars:
        _state_finished: "{{ _state_unfinished.finished_by_site }}"
      when: _state_unfinished.finished_by_site | default({}) | length > 0

- name: Discard the old database password
  ansible.builtin.import_playbook: old_password.yml

- name: Save the deployment state
  ansible.builtin.import_playbook: share.yml

- name: Verify the deployment
  ansible.builtin.import_playbook: _checks.yml

- name: Check that the volumes were modified
  hosts: localhost
  connection: local
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  tags: [provision, compute]
  tasks:
    - name: Fail if a volume has to wait
      ansible.builtin.import_role:
        name: lambdafs.cluster.aws_compute
        tasks_from: check_modified.yml

- name: Print how to log in
  hosts: localhost
  connection: local
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  tags: [verify]
  roles:
    - role: lambdafs.cluster.values
  tasks:
    - name: Print the commands for SSH and kubectl
      ansible.builtin.debug:
        msg: "{{ (['To log in:'] + __lambdafs_login_commands) | join('\n  ') }}"
      when: __lambdafs_login_commands | length > 0
