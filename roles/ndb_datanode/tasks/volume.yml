---
- name: Install the file system tools
  ansible.builtin.apt:
    name: "{{ {'xfs': 'xfsprogs', 'ext4': 'e2fsprogs'}[ndb_datanode_filesystem] }}"
    install_recommends: false
    update_cache: true
    cache_valid_time: 3600
    lock_timeout: 300
  register: __ndb_datanode_packages
  retries: 3
  delay: 10
  until: __ndb_datanode_packages is succeeded

- name: Create a file system on the data volume if it has none
  community.general.filesystem:
    dev: "{{ _ndb_common_server.data_node.device }}"
    fstype: "{{ ndb_datanode_filesystem }}"
    opts: "-L {{ __ndb_datanode_label }}"
    force: false

- name: Mount the data volume
  ansible.posix.mount:
    src: "{{ __ndb_datanode_mount.src }}"
    path: "{{ __ndb_datanode_mount.path }}"
    fstype: "{{ __ndb_datanode_mount.fstype }}"
    opts: "{{ __ndb_datanode_mount.opts }}"
    state: mounted
  when: not ansible_check_mode

- name: Inspect the data on the mounted volume
  ansible.builtin.import_tasks: inspect_vm.yml
