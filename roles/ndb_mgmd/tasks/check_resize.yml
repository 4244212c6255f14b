---
# Runs before the data nodes are stopped. _ndb_mgmd_vm has memory_mib and vcpus of their new instance type
- name: Wait for SSH on a management server that was just started
  ansible.builtin.wait_for_connection:
    timeout: "{{ lambdafs_ssh_timeout }}"
  when: not ansible_check_mode

- name: Gather the state of the management server
  ansible.builtin.import_tasks: inspect.yml
  vars:
    __ndb_mgmd_resize_to_mib: "{{ _ndb_mgmd_vm.memory_mib }}"

- name: Check that configuration and data fit the new instance type
  ansible.builtin.import_tasks: config.yml
  vars:
    __ndb_mgmd_reload: true
    __ndb_mgmd_check: true
    __ndb_mgmd_resize_to_mib: "{{ _ndb_mgmd_vm.memory_mib }}"
    __ndb_mgmd_size: {memory_mb: 0, cpus: "{{ _ndb_mgmd_vm.vcpus }}"}
  check_mode: true
  diff: false

- name: Record that the configuration fits the new instance type
  lambdafs.cluster._guard:
    name: configuration fits the new instance type
    state: passed
