---
- name: Save the database
  connection: ssh
  become: true
  vars:
    __backup_id: "{{ __backup_started.new.time }}"
    __backup_node_ids: "{{ __backup_data_nodes | map(attribute='id') | map('string') }}"
    __backup_writing_nodes: "{{ __backup_data_nodes | selectattr('id', 'in', __backup_ndb.node_ids | default([])) }}"
  block:
    - name: Prepare the data nodes for the backup
      lambdafs.cluster._ndb_backup_part:
        state: reserved
        id: "{{ __backup_id }}"
        data_dir: "{{ item.data_dir }}"
        connectstring: "{{ __backup_sql.connectstring }}"
        job: "{{ __backup_run }}-reserve"
      delegate_to: "{{ item.host }}"
      loop: "{{ __backup_data_nodes }}"
      loop_control: &by_host
        label: "{{ item.host }}"
      register: __backup_reserved

    - name: Count the rows and run START BACKUP
      lambdafs.cluster.ndb_backup:
        connectstring: "{{ __backup_sql.connectstring }}"
        login_socket: "{{ backup_ndb_sql_socket }}"
        id: "{{ __backup_id }}"
        checksums: "{{ backup_checksums }}"
        timeout: "{{ backup_timeout }}"
        free_bytes: "{{ dict(__backup_node_ids | zip(__backup_reserved.results | map(attribute='free_bytes', default=0))) }}"
        checkpoint_bytes: >-
          {{ dict(__backup_node_ids | zip(__backup_reserved.results | map(attribute='checkpoint_bytes', default=0))) }}
        job: "{{ __backup_run }}-backup"
      delegate_to: "{{ __backup_sql.host }}"
      register: __backup_ndb

    - name: Start compressing the parts
      lambdafs.cluster._ndb_backup_part:
        state: packed
        id: "{{ __backup_id }}"
        data_dir: "{{ item.data_dir }}"
        job: "{{ __backup_run }}-save-pack"
        wait: false
      delegate_to: "{{ item.host }}"
      loop: "{{ __backup_writing_nodes }}"
      loop_control: *by_host

    - name: Store each data node's part
      lambdafs.cluster._backup_transfer:
        direction: save
        store: "{{ __backup_own_store }}"
        name: "{{ __backup_started.new.name }}"
        id: "{{ __backup_id }}"
        node: "{{ item }}"
        job: "{{ __backup_run }}-save"
      delegate_to: "{{ item.host }}"
      loop: "{{ __backup_writing_nodes }}"
      loop_control: *by_host
      register: __backup_stored

    - name: Wait for the uploads to S3
      lambdafs.cluster._ndb_backup_part:
        state: uploaded
        id: "{{ __backup_id }}"
        data_dir: "{{ item.data_dir }}"
        job: "{{ __backup_run }}-save"
      delegate_to: "{{ item.host }}"
      loop: "{{ __backup_writing_nodes }}"
      loop_control: *by_host
      when: __backup_location is match('\s*s3://')

    # This is not in `always`: after a failure, the next backup aborts any running backup and then removes the parts
    - name: Remove the parts from the data nodes
      lambdafs.cluster._ndb_backup_part:
        state: absent
        id: "{{ __backup_id }}"
        data_dir: "{{ item.data_dir }}"
        job: "{{ __backup_run }}-remove-part"
      delegate_to: "{{ item.host }}"
      loop: "{{ __backup_data_nodes }}"
      loop_control: *by_host
