---
# Runs on one VM
- name: Stop the VM, change its instance type and start it
  ansible.builtin.import_tasks: set_state.yml
  vars:
    __aws_compute_request:
      name: Stop the VM, change its instance type and start it
      ids: ["{{ instance_id }}"]
      instance_type: "{{ hostvars['localhost']._aws_compute_changes.resizing[inventory_hostname] }}"
      state: running
  connection: local
  delegate_to: localhost
  become: false

- name: Switch to the VM's new public IP address # noqa: var-naming[no-role-prefix]
  ansible.builtin.set_fact:
    public_ip_address: "{{ __aws_compute_switched.instances[0].public_ip_address | default('') }}"
  when: not ansible_check_mode

- name: Wait for SSH on the VM
  ansible.builtin.wait_for_connection:
    timeout: "{{ lambdafs_ssh_timeout }}"
  when: not ansible_check_mode
