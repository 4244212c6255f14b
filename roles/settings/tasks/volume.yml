---
- name: Install the file system tools
  lambdafs.cluster._apt_packages:
    packages: "{{ {'xfs': 'xfsprogs', 'ext4': 'e2fsprogs'}[_settings_volume.fstype] }}"
  register: __settings_packages
  retries: 3
  delay: 10
  until: __settings_packages is succeeded

- name: Create a file system on the data volume if it has none
  community.general.filesystem:
    dev: "{{ _settings_volume.device }}"
    fstype: "{{ _settings_volume.fstype }}"
    opts: "-L {{ _settings_volume.label }}"
    force: false

# The module that mounts would create the parents with the user's umask
- name: Create the mount point of the data volume
  lambdafs.cluster.vm_files:
    record: true
    files:
      - path: "{{ _settings_volume.path }}"
        state: directory
        mode: "0755"
        force: false

- name: Mount the data volume
  ansible.posix.mount:
    src: LABEL={{ _settings_volume.label }}
    path: "{{ _settings_volume.path }}"
    fstype: "{{ _settings_volume.fstype }}"
    opts: "{{ _settings_volume.opts }}"
    state: mounted
  when: not ansible_check_mode
