---
# Runs on one VM
- name: Stop the VM, change its instance type and start it
  amazon.aws.ec2_instance:
    region: "{{ lambdafs_region }}"
    instance_ids: ["{{ instance_id }}"]
    instance_type: "{{ hostvars['localhost']._aws_compute_changes.resizing[inventory_hostname] }}"
    state: running
    wait_timeout: "{{ lambdafs_instance_timeout }}"
  register: __aws_compute_restarted
  until: __aws_compute_type_pending not in __aws_compute_restarted.msg | default('')
  retries: "{{ __aws_compute_start_retries }}"
  delay: 5
  connection: local
  delegate_to: localhost
  become: false

- name: Switch to the VM's new public IP address # noqa: var-naming[no-role-prefix]
  ansible.builtin.set_fact:
    public_ip_address: "{{ __aws_compute_restarted.instances[0].public_ip_address | default('') }}"
  when: not ansible_check_mode

- name: Wait for SSH on the VM
  ansible.builtin.wait_for_connection:
    timeout: "{{ lambdafs_ssh_timeout }}"
  when: not ansible_check_mode
