---
- name: Select the VMs to resize
  <<: &on_control_node
    hosts: localhost
    connection: local
    become: false
    become_user: root
    strategy: ansible.builtin.linear
    gather_facts: false
  tags: [provision, compute]
  tasks:
    - &on_aws
      name: End the play if the deployment is on your own machines
      ansible.builtin.meta: end_play
      when: not __lambdafs_on_aws
      tags: [always]

    # --tags provision skips vms.yml
    - name: Determine the members of each tier
      ansible.builtin.import_role:
        name: lambdafs.cluster.members
        tasks_from: select.yml

    - name: Select the VMs from the plan of this run
      ansible.builtin.import_role:
        name: lambdafs.cluster.aws_compute
        tasks_from: select_resized.yml

- name: Grow the file systems of enlarged volumes
  hosts: growing
  <<: &on_vms
    become: true
    become_user: root
    strategy: ansible.builtin.linear
    gather_facts: false
    any_errors_fatal: true
    max_fail_percentage: 0
    tags: [provision, compute]
    roles:
      - role: lambdafs.cluster.members
  tasks:
    - name: Grow the file systems
      ansible.builtin.include_role:
        name: lambdafs.cluster.aws_compute
        tasks_from: grow.yml
    - name: Record that the file systems have grown
      lambdafs.cluster._guard:
        name: growing
        state: passed

- name: Check that the data nodes can change their instance type
  hosts: resizing:&ndb_datanode
  <<: *on_vms
  tasks:
    - name: Check the disk
      ansible.builtin.include_role:
        name: lambdafs.cluster.ndb_datanode
        tasks_from: check_resize.yml

- name: Check that the data nodes have enough memory on their new instance type
  hosts: ndb_mgmd
  <<: *on_vms
  tasks:
    - *on_aws
    - name: Skip all hosts but one, and that one too if no data node changes its type
      ansible.builtin.meta: end_host
      when: >-
        hostvars['localhost']._aws_compute_resized_data_nodes | length == 0
        or inventory_hostname not in __lambdafs_ndb_mgmd_hosts[:1]
    - name: Check the running and the desired configuration
      ansible.builtin.include_role:
        name: lambdafs.cluster.ndb_mgmd
        tasks_from: check_resize.yml
      vars:
        _ndb_mgmd_vm: "{{ hostvars['localhost']._preflight_account.instance_types[lambdafs_ndb_datanode_instance_type] }}"

- name: Record the instance types that have passed their checks
  <<: *on_control_node
  tags: [provision, compute]
  roles:
    - role: lambdafs.cluster.values
  tasks:
    - *on_aws
    - name: End the play if no running VM changes its type
      ansible.builtin.meta: end_play
      when: _aws_compute_changes.resizing | length == 0
    - name: Require that every data node was checked
      lambdafs.cluster._guard:
        name: data node can be resized
        state: required
        hosts: "{{ _aws_compute_resized_data_nodes }}"
        action: change instance types
    - name: Require that the configuration of NDB was checked
      lambdafs.cluster._guard:
        name: configuration fits the new instance type
        state: required
        hosts: "{{ __lambdafs_ndb_mgmd_hosts[:1] or ['a management server'] }}"
        action: change instance types
      when: _aws_compute_resized_data_nodes | length > 0
    - name: Record the sizing of the VMs
      ansible.builtin.include_role:
        name: lambdafs.cluster.aws_compute
        tasks_from: sizing.yml
      vars:
        _aws_compute_all_checked: true

- name: Change the instance type of the ZooKeeper servers
  hosts: resizing:&zookeeper
  serial: 1
  <<: *on_vms
  tasks:
    - &ensemble
      name: Wait until every member is in sync
      ansible.builtin.include_role:
        name: lambdafs.cluster.zookeeper
        tasks_from: wait.yml
      vars:
        _zookeeper_condition: synced
    - &resize
      name: Change the instance type
      ansible.builtin.include_role:
        name: lambdafs.cluster.aws_compute
        tasks_from: resize.yml
    - *ensemble
    - &resized
      name: Record that the VM has its new instance type
      lambdafs.cluster._guard:
        name: resizing
        state: passed

- name: Change the instance type of the NDB nodes
  hosts: resizing:!zookeeper:!driver_lambdafs:!driver_hopsfs
  serial: 1
  <<: *on_vms
  vars:
    _ndb_datanode_awaited_ids: []
  tasks:
    - name: Require that the data node was checked
      lambdafs.cluster._guard:
        name: data node can be resized
        state: required
        hosts: "{{ [inventory_hostname] | intersect(__lambdafs_ndb_datanode_hosts) }}"
        action: stop the data node
    - &cluster
      name: Wait until every data node is started
      ansible.builtin.include_role:
        name: lambdafs.cluster.ndb_datanode
        tasks_from: wait.yml
    - *resize
    - *cluster
    - name: Wait until the SQL node accepts queries
      ansible.builtin.include_role:
        name: lambdafs.cluster.ndb_sql
        tasks_from: health.yml
      when: inventory_hostname in __lambdafs_ndb_sql_hosts
    - *resized

- name: Change the instance type of the drivers
  hosts: driver_lambdafs:driver_hopsfs:&resizing
  serial: 1
  <<: *on_vms
  tasks:
    - *resize
    - *resized

- name: Check that every selected VM was resized
  <<: *on_control_node
  tags: [provision, compute]
  roles:
    - role: lambdafs.cluster.values
  tasks:
    - *on_aws
    - name: End the play if no VM was selected
      ansible.builtin.meta: end_play
      when: ansible_check_mode or _aws_compute_changes.values() is not any

    - name: Require that no VM was skipped
      lambdafs.cluster._guard:
        name: "{{ item.key }}"
        state: required
        hosts: "{{ item.value | list }}"
        action: continue before every VM is resized
      loop: "{{ _aws_compute_changes | dict2items }}"
      loop_control:
        label: "{{ item.key }}"
