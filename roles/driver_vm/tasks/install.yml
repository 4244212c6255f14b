---
- name: Prepare the VM for Ansible's modules
  ansible.builtin.import_role:
    name: lambdafs.cluster.settings
    tasks_from: remote_tmp.yml

- name: Inspect the installed software
  ansible.builtin.import_tasks: inspect.yml

- name: Install chrony, decompressors and the Python clients for ZooKeeper and MySQL
  lambdafs.cluster._apt_packages:
    packages: "{{ _driver_vm_plan.missing_packages }}"
    may_remove: true # chrony replaces an inactive time service
  register: __driver_vm_installed
  retries: 3
  delay: 10
  until: __driver_vm_installed is succeeded
  when: _driver_vm_plan.missing_packages | length > 0

# The loop is over names, because each result repeats its item, and an archive's URL may hold a secret
- name: Install the missing software archives
  ansible.builtin.include_role:
    name: lambdafs.cluster.software_archive
    tasks_from: unpack.yml
    apply:
      tags: [driver, install]
  vars:
    _software_archive_source: "{{ __driver_vm_item.source }}"
    _software_archive_checksum: "{{ __driver_vm_item.checksum }}"
    _software_archive_setting: "{{ __driver_vm_item.setting }}"
    _software_archive_dest: "{{ __driver_vm_item.directory }}"
    __driver_vm_item: "{{ _driver_vm_plan.missing_archives | selectattr('name', '==', __driver_vm_name) | first }}"
  loop: "{{ _driver_vm_plan.missing_archives | map(attribute='name') }}"
  loop_control:
    loop_var: __driver_vm_name

- name: Create the missing directories of the basic test and kubectl
  lambdafs.cluster._vm_files:
    record: true
    files:
      - {path: "{{ item }}", state: directory, mode: "0755", force: false}
  loop: "{{ _driver_vm_plan.missing_files | map(attribute='path') | map('dirname') }}"

- name: Install the basic test and kubectl if they are missing
  ansible.builtin.include_role:
    name: lambdafs.cluster.software_archive
    tasks_from: transfer.yml
    apply:
      tags: [driver, install]
  vars:
    _software_archive_source: "{{ __driver_vm_item.source }}"
    _software_archive_checksum: "{{ __driver_vm_item.checksum }}"
    _software_archive_setting: "{{ __driver_vm_item.setting }}"
    _software_archive_dest: "{{ __driver_vm_item.path }}"
    _software_archive_mode: "{{ __driver_vm_item.mode }}"
    __driver_vm_item: "{{ _driver_vm_plan.missing_files | selectattr('path', '==', __driver_vm_path) | first }}"
  loop: "{{ _driver_vm_plan.missing_files | map(attribute='path') }}"
  loop_control:
    loop_var: __driver_vm_path

# Before the links are switched, so that the host keeps its working software, and a rerun checks again
- name: Check that the host can load the new native libraries
  lambdafs.cluster._hadoop_libraries:
    hadoop_home: "{{ _driver_vm_plan.found.hadoop_home }}"
    java_home: "{{ _driver_vm_plan.found.java_home }}"
    ndb_client_home: "{{ _driver_vm_plan.query.ndb_client_home }}"
    library_path: "{{ _driver_vm_plan.library_path }}"
    links: "{{ _driver_vm_plan.missing_links }}"
  when:
    - not ansible_check_mode
    - _driver_vm_plan.missing_archives | selectattr('name', 'in', ['hadoop', 'jdk', 'ndb_client']) | list | length > 0

- name: Record the links for the teardown
  lambdafs.cluster._record_paths:
    paths: "{{ _driver_vm_plan.missing_links | list }}"
  when: _driver_vm_plan.missing_links | length > 0

# A link is switched only after its target is complete
- name: Link to the installed versions, and link helm into the PATH
  ansible.builtin.file:
    src: "{{ item.value }}"
    dest: "{{ item.key }}"
    state: link
    force: "{{ ansible_check_mode }}"
  loop: "{{ _driver_vm_plan.missing_links | dict2items }}"

- name: Install Java beside the host's default Java
  lambdafs.cluster._apt_packages:
    packages: "{{ _driver_vm_plan.java_packages }}"
    keep_default_java: true
  register: __driver_vm_java_package
  retries: 3
  delay: 10
  until: __driver_vm_java_package is succeeded
  when: _driver_vm_plan.java_packages | length > 0
