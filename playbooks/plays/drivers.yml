---
# Sets up the file systems. Both need NDB; λFS also needs ZooKeeper and OpenWhisk.
# To skip it, set __drivers_skipped. With `when` on the import, the skipped tasks would overwrite registered results.
# __drivers_formatted says that the importing playbook has already used the file systems
- name: Load the inventory and host keys
  ansible.builtin.import_playbook: vms.yml

- name: Write the configuration of the λFS NameNodes
  hosts: localhost
  connection: local
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  tags: [configure, driver, namenodes]
  pre_tasks: &skip
    - name: End the play if the importing playbook skips the file systems
      ansible.builtin.meta: end_play
      when: __drivers_skipped | default(false)
      tags: [always]
  roles:
    - role: lambdafs.cluster.values
  tasks:
    - name: Skip λFS if there is no NDB or no EKS
      ansible.builtin.meta: end_host
      when: not (lambdafs_eks | bool) or __lambdafs_ndb_mgmd_hosts | length == 0
      tags: [always]
    - name: End the play if this run has already written the configuration
      ansible.builtin.meta: end_play
      when: _file_system_kept is defined and _file_system_kept is not skipped and lambdafs_openwhisk_api_host is defined

    - name: Find the OpenWhisk API
      ansible.builtin.include_role:
        name: lambdafs.cluster.eks_openwhisk
        tasks_from: find.yml
      when: lambdafs_openwhisk_api_host is not defined

    - name: Write the NameNode configuration
      ansible.builtin.include_role:
        name: lambdafs.cluster.file_system
        tasks_from: namenode_config.yml

- name: Install and configure the clients
  hosts: client_lambdafs:client_hopsfs:!left_out
  tags: [configure, driver, namenodes]
  <<: &on_vms
    become: true
    become_user: root
    strategy: ansible.builtin.linear
    gather_facts: false
    any_errors_fatal: true
    max_fail_percentage: 0
    pre_tasks: *skip
    roles:
      - role: lambdafs.cluster.members
  tasks:
    - &reach
      name: Wait until the VM answers over SSH
      ansible.builtin.wait_for_connection:
        timeout: "{{ lambdafs_ssh_timeout }}"
      when: not ansible_check_mode and __lambdafs_may_be_booting and __lambdafs_reached is not defined
    - name: Skip clients that are up to date
      ansible.builtin.import_role:
        name: lambdafs.cluster.driver_vm
        tasks_from: skip_unchanged.yml
    - name: Install and configure Hadoop
      ansible.builtin.include_role:
        name: lambdafs.cluster.driver_vm
      tags: [preflight, install, service, health]

- name: Configure the drivers
  hosts: driver_lambdafs:driver_hopsfs:!left_out
  tags: [configure, driver, namenodes]
  <<: *on_vms
  tasks:
    - name: Configure Hadoop
      ansible.builtin.import_role:
        name: lambdafs.cluster.driver_vm
        tasks_from: run.yml
        public: true
    - name: Configure the benchmark utility
      ansible.builtin.import_role:
        name: lambdafs.cluster.benchmark
        tasks_from: configure.yml
      tags: [configure]
    - name: Use the driver's data volume
      ansible.builtin.include_role:
        name: lambdafs.cluster.benchmark
        tasks_from: mount.yml
      when: lookup('ansible.builtin.vars', 'lambdafs_driver_%s_data_volume_gib' | format(driver_vm_system)) | int > 0
      tags: [configure]
    - name: Record that the driver is configured
      lambdafs.cluster._guard:
        name: driver is configured
        state: passed

- name: Format new file systems
  hosts: driver_lambdafs[0]:driver_hopsfs[0]:!left_out
  tags: [configure, driver]
  <<: *on_vms
  tasks:
    - name: End the play if the file systems are known to be formatted
      ansible.builtin.meta: end_play
      when: __drivers_formatted | default(false)
    - name: Prepare to format the file system again
      ansible.builtin.include_role:
        name: lambdafs.cluster.file_system
        tasks_from: before_reformat.yml
      when: file_system_confirm_format is truthy
    - name: Format the file system if it is not formatted
      ansible.builtin.import_role:
        name: lambdafs.cluster.file_system
        tasks_from: format.yml
    - name: Skip drivers whose file system was not formatted again
      ansible.builtin.meta: end_host
      when: >-
        ansible_check_mode or file_system_confirm_format is falsy
        and driver_vm_system not in hostvars['localhost']._state_unfinished.stale_caches | default([])

    - name: Postpone the restart of λFS's NameNodes if OpenWhisk is skipped
      when: driver_vm_system == 'lambdafs' and lambdafs_eks | bool and 'openwhisk' in ansible_skip_tags
      block:
        - name: Warn that λFS's NameNodes still have to restart
          ansible.builtin.debug:
            msg: λFS's NameNodes still have the erased file system in their caches. Run site.yml to restart them
        - name: Skip the restart
          ansible.builtin.meta: end_host

    - name: Restart λFS's NameNodes, whose caches hold the erased file system
      ansible.builtin.include_role:
        name: lambdafs.cluster.eks_openwhisk
        tasks_from: restart_namenodes.yml
        apply:
          connection: local
          delegate_to: localhost
          become: false
      when: driver_vm_system == 'lambdafs' and lambdafs_eks | bool

    - name: Record that no NameNode has the erased file system in its cache
      ansible.builtin.include_role: &record
        name: lambdafs.cluster.state
        tasks_from: operation.yml
        apply:
          connection: local
          delegate_to: localhost
          become: false
          throttle: 1 # the hosts update the same tag
      vars:
        _state_finished:
          reformat: ["{{ driver_vm_system }}"]
      when: driver_vm_system == 'lambdafs' or groups['namenode_hopsfs'] | default([]) | length == 0

- name: Set up the HopsFS NameNodes
  hosts: namenode_hopsfs:!left_out
  tags: [configure, driver]
  <<: *on_vms
  tasks:
    - *reach
    - name: Install, configure and start the NameNodes
      ansible.builtin.include_role:
        name: lambdafs.cluster.hopsfs_namenode
      tags: [preflight, install, service, health]
    - name: End the play unless all NameNodes have restarted after a reformat
      ansible.builtin.meta: end_play
      when: not _hopsfs_namenode_had_stale_cache | default(false) or groups['namenode_hopsfs'] is not subset(ansible_play_hosts)
    - name: Record that no HopsFS NameNode has the erased file system in its cache
      ansible.builtin.include_role: *record
      vars:
        _state_finished:
          reformat: [hopsfs]
      when: inventory_hostname == ansible_play_hosts | first
