---
- name: Install the file system tools
  lambdafs.cluster._apt_packages:
    packages: "{{ {'xfs': 'xfsprogs', 'ext4': 'e2fsprogs'}[_data_volume_disk.fstype] }}"
  register: __data_volume_packages
  retries: 3
  delay: 10
  until: __data_volume_packages is succeeded

- name: Create a file system on the data volume if it has none
  community.general.filesystem:
    dev: "{{ _data_volume_disk.device }}"
    fstype: "{{ _data_volume_disk.fstype }}"
    opts: "-L {{ _data_volume_disk.label }}"
    force: false

# The module that mounts would create the parents with the user's umask
- name: Create the mount point of the data volume
  lambdafs.cluster._vm_files:
    record: true
    files:
      - path: "{{ _data_volume_disk.path }}"
        state: directory
        mode: "0755"
        force: false

- name: Mount the data volume
  ansible.posix.mount:
    src: LABEL={{ _data_volume_disk.label }}
    path: "{{ _data_volume_disk.path }}"
    fstype: "{{ _data_volume_disk.fstype }}"
    opts: "{{ _data_volume_disk.opts }}"
    state: mounted
  when: not ansible_check_mode
