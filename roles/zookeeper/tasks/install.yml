---
- name: Prepare the VM for Ansible's modules
  ansible.builtin.import_role:
    name: lambdafs.cluster.settings
    tasks_from: remote_tmp.yml

- name: Prevent package upgrades from restarting ZooKeeper
  ansible.builtin.import_role:
    name: lambdafs.cluster.settings
    tasks_from: needrestart.yml

# ZooKeeper's package depends on the distribution's Java
- name: Install packages without changing the host's default Java
  lambdafs.cluster._apt_packages:
    packages: "{{ _zookeeper_plan.packages }}"
    keep_default_java: true
  register: __zookeeper_packages
  retries: 3
  delay: 10
  until: __zookeeper_packages is succeeded
  when: _zookeeper_plan.packages | length > 0

- name: Create the ZooKeeper group
  ansible.builtin.group:
    name: "{{ zookeeper_group }}"
    system: true
  when: _zookeeper_plan.needs_user

- name: Create the ZooKeeper user
  ansible.builtin.user:
    name: "{{ zookeeper_user }}"
    group: "{{ zookeeper_group }}"
    system: true
    create_home: false
    shell: /usr/sbin/nologin
  when: _zookeeper_plan.needs_user

- name: Install ZooKeeper from the Apache archive
  ansible.builtin.include_role:
    name: lambdafs.cluster.software_archive
    rolespec_validate: false
    apply:
      tags: [zookeeper, install]
  vars:
    _software_archive_source: "{{ _zookeeper_plan.archive.source }}"
    _software_archive_checksum: sha512:{{ zookeeper_archive_checksum }}
    _software_archive_setting: zookeeper_archive
    _software_archive_top_dir: "{{ _zookeeper_plan.archive.name }}"
    _software_archive_dest: "{{ _zookeeper_plan.archive.home }}"
  when:
    - _zookeeper_plan.server.method == 'archive'
    - not _zookeeper_plan.server.installed
