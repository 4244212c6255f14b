---
- name: Restore ZooKeeper's tree
  connection: ssh
  delegate_to: "{{ __backup_zookeeper.host }}"
  become: true
  ignore_unreachable: true
  block:
    - name: Stage the znodes
      ansible.builtin.import_tasks: stage_znodes.yml

    - name: Create missing znodes, and replace those that differ
      lambdafs.cluster._zookeeper_copy:
        state: restored
        path: "{{ __backup_znodes_file }}"
        hosts: "{{ __backup_zookeeper.address }}"
        super_password_file: "{{ __backup_zookeeper.password_file }}"
        overwrite: true
      register: __backup_step
  always:
    - name: Remove the file of znodes
      ansible.builtin.import_tasks: unstage_znodes.yml

- name: Check that ZooKeeper was reached
  ansible.builtin.import_tasks: check_reachable.yml
