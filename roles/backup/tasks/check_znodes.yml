---
- name: Compare ZooKeeper's tree with the backup
  connection: ssh
  delegate_to: "{{ __backup_zookeeper.host }}"
  become: true
  block:
    - name: Stage the znodes
      ansible.builtin.import_tasks: stage_znodes.yml

    - name: Find the znodes that would be replaced
      lambdafs.cluster.zookeeper_copy:
        state: restored
        path: "{{ __backup_znodes_file }}"
        hosts: "{{ __backup_zookeeper.address }}"
        super_password_file: "{{ __backup_zookeeper.password_file }}"
        overwrite: true
      check_mode: true
      changed_when: false
      register: __backup_tree
  always:
    - name: Remove the file of znodes
      ansible.builtin.import_tasks: unstage_znodes.yml

- name: Check that the znodes may be replaced
  ansible.builtin.assert:
    that: __backup_tree.overwritten | length == 0 or __backup_is_confirmed
    fail_msg: >-
      Nothing was changed: found {{ __backup_tree.overwritten | length }} znodes of {{ lambdafs_cluster_name }} with other
      data or permissions than in the backup ({{ __backup_tree.overwritten[:3] | join(', ') }}), expected none. To replace
      them with those of {{ __backup_source.name }}, add -e confirm_restore={{ lambdafs_cluster_name }}
    quiet: true
