---
# A broken instance does not fail the run, so that the bill can be stopped. confirm_data_loss then has to name it
- name: Select the instances that can hold a user's data
  ansible.builtin.set_fact:
    __teardown_vms: >-
      {{ __teardown_listed_vms.resources.instances | lambdafs.cluster._teardown_hosts(
           groups['all'] | lambdafs.cluster._host_variables(hostvars, {'id': 'instance_id', 'address': 'private_ip_address'})) }}

- name: Prepare SSH access to the instances
  ansible.builtin.include_role:
    name: lambdafs.cluster.ssh_access
  vars:
    _ssh_access_needs_all_keys: false
  when: __teardown_vms.values() is any

- name: Inspect the instances
  connection: ssh
  become: true
  timeout: 180
  module_defaults:
    lambdafs.cluster._teardown_losses_info:
      databases: "{{ __teardown_databases }}"
  block:
    - name: List the user's tables and the results of AWX jobs
      lambdafs.cluster._teardown_losses_info:
      delegate_to: "{{ item.host }}"
      loop: "{{ __teardown_vms.others }}"
      loop_control:
        label: "{{ item.host }}"
      register: __teardown_holdings

    - name: Check whether NDB was set up, if no SQL node has listed its tables
      lambdafs.cluster._teardown_losses_info:
      delegate_to: "{{ item.host }}"
      loop: >-
        {{ [] if __teardown_holdings.results | map(attribute='lists_ndb', default=false) is any else __teardown_vms.data_nodes }}
      loop_control:
        label: "{{ item.host }}"
      register: __teardown_data_nodes
  rescue:
    - name: Report that an instance did not answer in time
      ansible.builtin.debug:
        msg: The teardown continues, and lists what it could not inspect

- name: Determine the losses that need a confirmation
  ansible.builtin.set_fact:
    __teardown_losses: >-
      {{ (__teardown_holdings.results + __teardown_data_nodes.results | default([]))
         | lambdafs.cluster._aws_teardown_losses(__teardown_listed_vms.resources.instances, confirm_data_loss | default('')) }}
