---
# The phases after preflight and install
- name: Inspect the installed software
  ansible.builtin.import_tasks: inspect.yml
  tags: [driver, configure, service, health]

- name: Prepare the deployment's SSH key pair
  connection: local
  delegate_to: localhost
  become: false
  run_once: true
  tags: [driver, configure]
  block:
    - name: Create the directory for the deployment's SSH key
      ansible.builtin.file:
        path: "{{ __driver_vm_ssh_key | dirname }}"
        state: directory
        mode: "{{ omit if __driver_vm_ssh_key | dirname is directory else '0700' }}"

    - name: Generate the SSH key pair
      ansible.builtin.import_tasks: create_key.yml
      when: __driver_vm_ssh_key is not exists

    - name: Read the SSH public key
      ansible.builtin.import_tasks: read_key.yml

- name: Check a fully installed driver for configuration drift
  ansible.builtin.import_tasks: inspect_files.yml
  when: _driver_vm_plan.is_driver and _driver_vm_was_complete | default(false)
  tags: [driver, configure]

- name: End the role if the host is up to date
  ansible.builtin.meta: end_role
  when: __driver_vm_steps.values() is not any
  tags: [driver, configure]

- name: Configure Hadoop and SSH
  tags: [driver, configure]
  block:
    - name: Locate the newly installed Hadoop and Java
      ansible.builtin.include_tasks: inspect.yml
      when: __driver_vm_steps.hadoop and not (_driver_vm_plan.found.installed and _driver_vm_plan.found.java_installed)

    - name: Configure Hadoop
      ansible.builtin.include_tasks: hadoop.yml
      when: __driver_vm_steps.hadoop

    - name: Configure SSH access from the drivers to the other hosts
      when: __driver_vm_steps.ssh
      block:
        - name: Authorize the deployment's SSH key
          lambdafs.cluster._home_ssh:
            home: "~{{ lambdafs_ssh_user }}"
            authorize: "{{ __driver_vm_key_line.line }}"
            remove_login: "{{ [] if __lambdafs_on_aws else [__driver_vm_key_line.line] + __driver_vm_public_keys }}"
          become: true
          vars:
            ansible_become_user: "{{ lambdafs_ssh_user }}"
          throttle: "{{ 0 if __lambdafs_on_aws else 1 }}" # the hosts may share one home directory
          when: __driver_vm_public_key.stdout is defined

        # Must follow the task above, which removes earlier releases' SSH files from the home directory. While this file is
        # missing, a rerun repeats both tasks
        - name: Write the SSH client configuration for the other hosts
          lambdafs.cluster._vm_files:
            record: true
            files: "{{ _driver_vm_plan.ssh_config }}"
          when: _driver_vm_plan.is_driver and not __lambdafs_on_aws

        - name: Configure the SSH client for the other hosts
          ansible.builtin.blockinfile:
            path: "{{ __driver_vm_ssh_dir }}/config"
            block: "{{ _driver_vm_plan.ssh_block.text }}"
            marker: "{{ _driver_vm_plan.ssh_block.marker }}"
            insertbefore: BOF
            create: true
            owner: "{{ lambdafs_ssh_user }}"
            group: "{{ __lambdafs_ssh_group }}"
            mode: "0600"
          when: _driver_vm_plan.is_driver and __lambdafs_on_aws

        # Upstream copies this key too. Anyone with access to the driver then has access to everything that the key opens
        - name: Copy the operator's private SSH key to the driver
          ansible.builtin.copy:
            src: "{{ __lambdafs_ssh_private_key_file }}"
            dest: "{{ driver_vm_home }}/.ssh/id_rsa"
            owner: "{{ lambdafs_ssh_user }}"
            group: "{{ __lambdafs_ssh_group }}"
            mode: "0600"
          diff: false
          when: driver_vm_copy_operator_key | bool and _driver_vm_plan.is_driver

    - name: Configure kubectl on the driver
      ansible.builtin.include_tasks: kubeconfig.yml
      when: __driver_vm_steps.kubeconfig

    - name: Select the address that λFS's client announces
      ansible.builtin.include_tasks: "{{ 'route.yml' if _driver_vm_plan.routed else 'remove_route.yml' }}"
      when: __driver_vm_steps.route

- name: Configure time synchronization
  when: __driver_vm_steps.time and _driver_vm_plan.time_files | length > 0
  tags: [driver, service]
  block:
    # host_plan() in plugins/module_utils/file_system/driver_plan.py builds /etc/chrony/sources.d/lambdafs.sources
    - name: Configure NTP servers
      lambdafs.cluster._vm_files:
        record: true
        files: "{{ _driver_vm_plan.time_files }}"
      register: __driver_vm_time_sources

    - name: Enable and start chrony
      ansible.builtin.systemd_service:
        name: chrony.service
        enabled: true
        state: "{{ 'restarted' if __driver_vm_time_sources is changed else 'started' }}"
      when: not ansible_check_mode

- name: Check that Hadoop and Java run
  ansible.builtin.import_tasks: health.yml
  tags: [driver, health]
