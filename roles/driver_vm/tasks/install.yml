---
- name: Prepare the VM for Ansible's modules
  ansible.builtin.import_role:
    name: lambdafs.cluster.settings
    tasks_from: remote_tmp.yml

- name: Inspect the installed software
  ansible.builtin.import_tasks: inspect.yml

- name: Install the missing software archives
  ansible.builtin.include_role:
    name: lambdafs.cluster.software_archive
    tasks_from: unpack.yml
    apply:
      tags: [driver, install]
      no_log: "{{ _driver_vm_plan.no_log | default(false) }}"
  vars:
    _software_archive_source: "{{ __driver_vm_item.source }}"
    _software_archive_checksum: "{{ __driver_vm_item.checksum }}"
    _software_archive_dest: "{{ __driver_vm_item.directory }}"
  loop: "{{ _driver_vm_plan.missing_archives }}"
  loop_control:
    loop_var: __driver_vm_item
    label: "{{ __driver_vm_item.source | basename }}"

- name: Create the missing directories of the basic test and kubectl
  lambdafs.cluster.vm_files:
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
      no_log: "{{ _driver_vm_plan.no_log | default(false) }}"
  vars:
    _software_archive_source: "{{ __driver_vm_item.source }}"
    _software_archive_checksum: "{{ __driver_vm_item.checksum }}"
    _software_archive_dest: "{{ __driver_vm_item.path }}"
    _software_archive_mode: "{{ __driver_vm_item.mode }}"
  loop: "{{ _driver_vm_plan.missing_files }}"
  loop_control:
    loop_var: __driver_vm_item
    label: "{{ __driver_vm_item.path }}"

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
  when: _driver_vm_plan.found.jdk == 'package' and not _driver_vm_plan.found.java_installed
  block:
    - name: Update the APT cache for the Java package
      ansible.builtin.apt:
        update_cache: true
        lock_timeout: 300
      register: __driver_vm_package_lists
      retries: 3
      delay: 10
      until: __driver_vm_package_lists is succeeded
      changed_when: false

    - name: Install Java
      lambdafs.cluster._java_default:
        packages: ["{{ driver_vm_jdk_package }}"]
      register: __driver_vm_java_package
      retries: 3
      delay: 10
      until: __driver_vm_java_package is succeeded

- name: Install chrony and the Python clients for ZooKeeper and MySQL
  ansible.builtin.apt:
    name: "{{ _driver_vm_plan.missing_packages }}"
    install_recommends: false
    update_cache: true
    lock_timeout: 300
  register: __driver_vm_installed
  retries: 3
  delay: 10
  until: __driver_vm_installed is succeeded
  when: _driver_vm_plan.missing_packages | length > 0
