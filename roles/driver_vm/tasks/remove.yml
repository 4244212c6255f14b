---
# Must run before the state directory is deleted, because its keys and checksums identify the deployment's files
- name: Find the homes that have entries of the deployment
  ansible.builtin.import_tasks: find_logins.yml

- name: Remove the deployment's entries from the homes
  become: true
  vars:
    ansible_become_user: "{{ item }}"
  throttle: 1 # the hosts may share one home directory
  when: not _driver_vm_keeps_home | default(false)
  block:
    - name: Delete the deployment's files in the home
      lambdafs.cluster._driver_leftovers:
        home: "~{{ item }}"
        checksums: "{{ __lambdafs_software_checksums }}"
        api_key_id: "{{ (__driver_vm_api_keys.system | default('')).partition(':')[0] }}"
      loop: "{{ __driver_vm_logins }}"

    # The keys are revoked last, because their line in authorized_keys is how an unrecorded login is found
    - name: Revoke the deployment's SSH keys, and remove the driver's login
      lambdafs.cluster._home_ssh:
        home: "~{{ item }}"
        # A key that the user supplied is not revoked: it may be their login, and 0.7.0 replaced their own line for it
        revoke: "{{ __driver_vm_public_keys if __driver_vm_key_is_generated else [] }}"
        remove_login: "{{ __driver_vm_public_keys }}"
      loop: "{{ __driver_vm_logins }}"

- name: Remove what root wrote outside the deployment's directories
  become: true
  block:
    - name: Check for the unit of the routing rule
      ansible.builtin.stat:
        path: /etc/systemd/system/{{ __driver_vm_route_unit }}
        get_checksum: false
      register: __driver_vm_route_file

    - name: Remove the routing rule and its unit
      ansible.builtin.import_tasks: remove_route.yml
      when: __driver_vm_route_file.stat.exists

    - name: Delete the shell profile, and the links to helm and to the basic test's configuration
      lambdafs.cluster._driver_leftovers:
        links: >-
          {{ {'/usr/local/bin/helm': driver_vm_archive_dir ~ '/helm-lambdafs/helm',
              __driver_vm_test_link: driver_vm_archive_dir ~ '/hadoop-lambdafs/etc/hadoop/hdfs-site.xml'} }}
      vars:
        __driver_vm_test_link: >-
          {{ file_system_basic_test_config
             | default('/home/ubuntu/repos/LambdaFS/hadoop-dist/target/hadoop-3.2.0.3-SNAPSHOT/etc/hadoop/hdfs-site.xml')
             | lambdafs.cluster._or_empty }}
