---
# Runs on localhost:all at the start of every playbook. Its facts replace what the EC2 inventory and the role values provide
- name: Check the playbook, the inventory and the settings
  lambdafs.cluster._own_hosts_check:
    scope: "{{ __lambdafs_scope }}"
    directory: "{{ __lambdafs_state_dir }}"
    is_repeated: "{{ _own_hosts_plan is defined }}"
  register: __own_hosts_checked
  run_once: true

- name: Inspect the host
  lambdafs.cluster._own_host_info:
    scope: "{{ __lambdafs_scope }}"
    paths: "{{ __own_hosts_checked.paths[inventory_hostname] }}"
    storage: "{{ __own_hosts_checked.storage[inventory_hostname] | default('') }}"
  become: true # to test it, and for the directories that the login cannot read
  register: __own_hosts_found
  when: inventory_hostname in __own_hosts_checked.paths

- name: Derive the addresses, IDs and settings of the hosts
  lambdafs.cluster._own_hosts_plan:
    cluster_name: "{{ lambdafs_cluster_name }}"
    playbook: "{{ __lambdafs_scope.playbook }}"
    tags: "{{ __lambdafs_scope.tags }}"
    subnet: "{{ lambdafs_subnet | lambdafs.cluster._or_empty }}"
    confirm_new_hosts: "{{ confirm_new_hosts | default('') | lambdafs.cluster._or_empty }}"
    confirm_new_login: "{{ confirm_new_login | default('') | lambdafs.cluster._or_empty }}"
    has_firewall: "{{ lambdafs_firewall | bool }}"
    operator_cidrs: "{{ __lambdafs_operator_cidrs }}"
    directory: "{{ __lambdafs_state_dir }}"
    settings: "{{ __own_hosts_checked.settings }}"
    found: "{{ ansible_play_hosts | lambdafs.cluster._host_variables(hostvars, {'found': '__own_hosts_found'}) }}"
  register: _own_hosts_plan
  run_once: true

# Unlike facts, this also reaches the hosts that --limit excludes
- name: Add the addresses and IDs to the inventory
  ansible.builtin.add_host:
    name: "{{ item.key }}"
    instance_id: "{{ item.key }}"
    private_ip_address: "{{ item.value.address }}"
    __lambdafs_host: "{{ item.value }}"
  loop: "{{ _own_hosts_plan.hosts | dict2items }}"
  loop_control:
    label: "{{ item.key }}"
  changed_when: false

- name: Apply the settings for your own machines
  ansible.builtin.set_fact:
    "{{ item.key }}": "{{ item.value }}" # noqa: var-naming[no-jinja]
  loop: "{{ _own_hosts_plan.settings[inventory_hostname] | dict2items }}"
  loop_control:
    label: "{{ item.key }}"

- name: Replace what is read from AWS
  ansible.builtin.set_fact: # noqa: var-naming[no-role-prefix]
    __lambdafs_databases: >-
      {{ __lambdafs_records | lambdafs.cluster._recorded_tags
         | lambdafs.cluster._default_databases(_own_hosts_plan.record.path is not file) }}
    __lambdafs_hosts: "{{ _own_hosts_plan.used }}"
    __lambdafs_listed: "{{ _own_hosts_plan.listing }}"
    __lambdafs_may_be_booting: false
    __lambdafs_software_tags: "{{ __lambdafs_records | lambdafs.cluster._recorded_software }}"

# The checks of a new host connect to the others, also in check mode and in a run that is then rejected
- name: Admit new hosts to the firewalls for an hour
  lambdafs.cluster._own_host_firewall:
    host: "{{ item }}"
    state: guests
    table: {members: {hosts: "{{ _own_hosts_plan.firewall.guests }}"}}
    mark: "{{ _own_hosts_plan.mark.content }}"
    on_error: warn
  loop: "{{ _own_hosts_plan.firewall.deployed if _own_hosts_plan.firewall.guests else [] }}"
  delegate_to: "{{ item }}"
  become: true
  vars:
    ansible_remote_tmp: /var/tmp # the home may deny root
  when: inventory_hostname == 'localhost' and __lambdafs_scope.playbook == 'site' and not _own_hosts_plan.problems

- name: Test the connections that new tiers need
  ansible.builtin.include_tasks:
    file: connections.yml
    apply:
      tags: [always]
  when: _own_hosts_plan.connections | length > 0
