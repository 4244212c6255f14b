---
# Runs on localhost:all, after firewall_check.yml and claim.yml. teardown.yml would not clean a host without a mark
- name: Update the firewall
  become: true
  when:
    - __own_hosts_firewall.is_pending | default(false)
    - inventory_hostname not in _own_hosts_plan.unmarked or __own_hosts_marked is defined
  block:
    - name: Install nftables
      lambdafs.cluster._apt_packages:
        packages: [nftables]
      register: __own_hosts_packages
      retries: 3
      delay: 10
      until: __own_hosts_packages is succeeded
      when: __own_hosts_firewall.needs_package | default(false)

    - name: Load or remove the firewall's table
      lambdafs.cluster._own_host_firewall:
        host: "{{ inventory_hostname }}"
        state: "{{ 'present' if lambdafs_firewall | bool else 'absent' }}"
        table: "{{ __own_hosts_table }}"
        unit: "{{ lookup('ansible.builtin.template', 'lambdafs-firewall.service.j2') }}"
        check_unit: "{{ lookup('ansible.builtin.template', 'lambdafs-firewall-check.service.j2') }}"
        servers: "{{ __own_hosts_servers }}"

- name: Admit new members on the hosts that --limit excludes
  lambdafs.cluster._own_host_firewall:
    host: "{{ item }}"
    state: extended
    table: {members: "{{ __own_hosts_members }}"}
    mark: "{{ _own_hosts_plan.mark.content }}"
    on_error: warn
  loop: "{{ _own_hosts_plan.firewall.excluded if inventory_hostname == 'localhost' and lambdafs_firewall | bool else [] }}"
  delegate_to: "{{ item }}"
  become: true
  vars:
    ansible_remote_tmp: /var/tmp # the home may deny root
