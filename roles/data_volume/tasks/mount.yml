---
- name: Find the directories that are not on the data volume
  lambdafs.cluster._data_volume: &directories
    attachments: "{{ ec2_block_device_mappings | default([]) }}"
    directories: "{{ _data_volume_directories }}"
  check_mode: true
  changed_when: false
  register: __data_volume_found

- name: Move directories to the data volume
  when: __data_volume_found.mounts | length > 0
  block:
    - name: Prepare the data volume if it is not mounted
      ansible.builtin.include_tasks: format.yml
      vars:
        _data_volume_disk: "{{ __data_volume_found.volume }}"
      when: not __data_volume_found.is_mounted

    - name: Copy the existing data to the data volume
      lambdafs.cluster._data_volume: *directories
      register: __data_volume_copied

    - name: Mount the directories from the data volume
      ansible.posix.mount:
        src: "{{ item.src }}"
        path: "{{ item.path }}"
        fstype: none
        opts: "{{ item.opts }}"
        state: mounted
      loop: "{{ __data_volume_copied.mounts }}"
      loop_control:
        label: "{{ item.path }}"
      when: not ansible_check_mode

    - name: Reload systemd so that the services depend on the mounts
      ansible.builtin.systemd_service:
        daemon_reload: true
