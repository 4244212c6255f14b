---
# Installs ndb_common_programs
- name: Prepare the VM for Ansible's modules
  ansible.builtin.import_role:
    name: lambdafs.cluster.settings
    tasks_from: remote_tmp.yml

- name: Prevent package upgrades from restarting NDB nodes
  ansible.builtin.import_role:
    name: lambdafs.cluster.settings
    tasks_from: needrestart.yml

- name: Plan the installation
  ansible.builtin.import_tasks: inspect.yml

- name: Create the NDB group
  ansible.builtin.group:
    name: "{{ ndb_common_group }}"
    system: true
  when: not _ndb_common_plan.server.user_exists

- name: Create the NDB user
  ansible.builtin.user:
    name: "{{ ndb_common_user }}"
    group: "{{ ndb_common_group }}"
    home: /nonexistent
    system: true
    create_home: false
    shell: /usr/sbin/nologin
  when: not _ndb_common_plan.server.user_exists

# With an expired key, every update of the package lists reports an error
- name: Replace an expired MySQL repository key, or disable the repository if no package is needed from it
  ansible.builtin.include_tasks: "{{ 'apt_key.yml' if _ndb_common_plan.apt.packages else 'sources.yml' }}"
  when: _ndb_common_plan.has_expired_key

- name: Install the distribution's packages that NDB needs
  lambdafs.cluster._apt_packages:
    packages: "{{ _ndb_common_plan.tools }}"
  register: __ndb_common_tools
  retries: 3
  delay: 10
  until: __ndb_common_tools is succeeded
  when: _ndb_common_plan.tools | length > 0

- name: Install NDB from the archive
  ansible.builtin.include_role:
    name: lambdafs.cluster.software_archive
    rolespec_validate: false
  vars:
    _software_archive_source: "{{ _ndb_common_plan.archive.source }}"
    _software_archive_checksum: sha256:{{ ndb_common_archive_checksum }}
    _software_archive_setting: ndb_common_archive
    _software_archive_top_dir: "{{ _ndb_common_plan.archive.name }}"
    _software_archive_dest: "{{ _ndb_common_plan.archive.home }}"
  when:
    - _ndb_common_plan.server.method == 'archive'
    - _ndb_common_plan.server.missing | length > 0

- name: Install NDB from the MySQL APT repository
  ansible.builtin.include_tasks: package.yml
  when: _ndb_common_plan.apt.packages | length > 0

- name: Inspect the host after the installation
  ansible.builtin.include_tasks: inspect.yml
  when: not _ndb_common_plan.complete

# The first installation of a cluster decides the version
- name: Pin the MySQL packages to the cluster's version
  lambdafs.cluster._vm_files:
    record: true
    files:
      - path: /etc/apt/preferences.d/lambdafs-ndb
        # From package_plan() in plugins/module_utils/ndb/package_plan.py
        content: "{{ _ndb_common_plan.apt.preferences }}"
        mode: "0644"
  when: not _ndb_common_plan.is_pinned

- name: Install missing shared libraries
  ansible.builtin.include_tasks: libraries.yml
  when: _ndb_common_plan.server.missing_libraries | length > 0

- name: Check that the NDB binaries can run
  ansible.builtin.assert:
    that: _ndb_common_plan.binary_problems | length == 0
    fail_msg: >-
      {{ inventory_hostname }}: {{ _ndb_common_plan.binary_problems | join('; ') }}, expected binaries in
      {{ __ndb_common_host.bin_dir }} that run on {{ __ndb_common_host.distribution }} {{ __ndb_common_host.codename }}: choose
      an archive that is built for it, or install what is missing
    quiet: true
