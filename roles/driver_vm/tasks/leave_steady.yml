---
# Before main.yml in a play of many clients: two questions to each, and the play ends for those that need nothing
- name: Check the settings
  ansible.builtin.import_tasks: check_settings.yml
  run_once: true

- name: Read the public key of the deployment
  ansible.builtin.import_tasks: read_key.yml
  delegate_to: localhost
  become: false
  run_once: true

- name: Look at this VM
  ansible.builtin.import_tasks: look_at_vm.yml

- name: Compare its files with the deployment
  lambdafs.cluster.hadoop_config_info:
    files: "{{ __driver_vm_client_files }}"
  register: __driver_vm_client
  when:
    - __driver_vm_complete and __driver_vm_unfit | length == 0 and not __driver_vm_is_driver
    - __driver_vm_public_key.stdout is defined
    - not __driver_vm_runs_chrony or __driver_vm_found.units['chrony.service'].settled

- name: Leave out a client that is what it should be
  ansible.builtin.meta: end_host
  when: __driver_vm_client.differing is defined and __driver_vm_client.differing | length == 0
