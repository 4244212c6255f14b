---
# Runs on a driver
- name: Inspect the software installed on the driver
  ansible.builtin.import_role:
    name: lambdafs.cluster.driver_vm
    tasks_from: inspect.yml
    public: true
  become: true

- name: Copy the driver's software to the control node
  vars:
    ansible_ssh_retries: "{{ __lambdafs_ssh_retries }}"
  block:
    # Not in /tmp, which may be in memory
    - name: Create a temporary directory for the archives
      ansible.builtin.tempfile:
        state: directory
        path: /var/tmp
        prefix: lambdafs-software-
      become: true
      register: __software_export_staging
      changed_when: false # removed at the end of this block

    - name: Pack the driver's software
      lambdafs.cluster._software_archives:
        system: "{{ driver_vm_system }}"
        hadoop_home: "{{ driver_vm_hadoop_home }}"
        java_home: "{{ driver_vm_java_home }}"
        benchmark_dir: "{{ driver_vm_benchmark_dir }}"
        basic_test_jar: "{{ driver_vm_basic_test_jar }}"
        library_path: "{{ _driver_vm_plan.library_path }}"
        owner: "{{ lambdafs_ssh_user }}"
        directory: "{{ __software_export_staging.path | default(omit) }}"
      become: true
      register: __software_export_packed

    - name: Compare the archives with the bundle
      lambdafs.cluster._software_bundle:
        path: "{{ __software_export_dir }}"
        incoming: "{{ __software_export_incoming }}"
        archives: "{{ __software_export_packed.archives }}"
      connection: local
      delegate_to: localhost
      become: false
      check_mode: true
      diff: false
      changed_when: false
      register: __software_export_compared

    - name: Warn about a shell whose output would corrupt the download
      lambdafs.cluster._vm_check:
        fail: false

    # With become, Ansible would read each archive into memory
    - name: Download the archives
      ansible.builtin.fetch:
        src: "{{ __software_export_packed.directory }}/{{ item }}"
        dest: "{{ __software_export_incoming }}/"
        flat: true
      become: false
      loop: "{{ __software_export_compared.outdated }}"
      when: not ansible_check_mode

    - name: Record that the driver's software is copied
      ansible.builtin.set_fact:
        __software_export_copied: "{{ __software_export_packed.archives }}"
  always:
    - name: Remove the archives from the driver
      ansible.builtin.file:
        path: "{{ __software_export_staging.path }}"
        state: absent
      become: true
      changed_when: false
      when: __software_export_staging.path is defined
