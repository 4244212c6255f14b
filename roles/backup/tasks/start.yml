---
- name: Start a new backup
  lambdafs.cluster._backup_set:
    state: started
    store: "{{ __backup_own_store }}"
    name: "{{ __backup_new_name }}"
    prefix: "{{ __backup_new_prefix }}"
    state_dir: "{{ __lambdafs_state_dir }}"
    generated: "{{ __backup_required_secrets }}"
    keep: "{{ backup_keep | lambdafs.cluster._or_empty }}"
    keep_days: "{{ backup_keep_days }}"
  register: __backup_started

- name: Save ZooKeeper's tree
  when: __backup_zookeeper_servers | length > 0
  connection: ssh
  delegate_to: "{{ __backup_zookeeper.host }}"
  become: true
  ignore_unreachable: "{{ not ansible_check_mode }}"
  block:
    - name: Save the znodes
      lambdafs.cluster._zookeeper_copy:
        state: saved
        path: "{{ __backup_znodes_file }}"
        hosts: "{{ __backup_zookeeper.address }}"
        super_password_file: "{{ __backup_zookeeper.password_file }}"
      register: __backup_znodes

    - name: Fetch the znodes
      ansible.builtin.fetch:
        src: "{{ __backup_znodes_file }}"
        dest: "{{ __backup_started.new.directory }}/znodes.gz"
        flat: true
      register: __backup_step
      when: not ansible_check_mode

    - name: Check that ZooKeeper was reached
      ansible.builtin.import_tasks: check_reachable.yml
  always:
    - name: Remove the file of znodes
      ansible.builtin.import_tasks: unstage_znodes.yml
