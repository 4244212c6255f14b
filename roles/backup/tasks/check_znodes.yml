---
- name: Compare ZooKeeper's tree with the backup
  connection: ssh
  delegate_to: "{{ __backup_zookeeper.host }}"
  become: true
  block:
    - name: Stage the znodes
      ansible.builtin.import_tasks: stage_znodes.yml

    - name: Find the znodes that would be replaced
      lambdafs.cluster._zookeeper_copy:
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
