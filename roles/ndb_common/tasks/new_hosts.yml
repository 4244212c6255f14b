---
# Runs on the control node before VMs are added to a cluster. If it cannot reach the cluster, preflight.yml checks the new VMs
- name: Check the NDB version for new VMs from a VM of the cluster
  delegate_to: "{{ (ndb_common_mgmd_hosts + ndb_common_datanode_hosts) | first }}"
  connection: ssh
  ignore_unreachable: true
  when: ndb_common_install_method in ['auto', 'package'] and ndb_common_archive is falsy
  block:
    - name: Gather the version of the cluster's packages
      lambdafs.cluster._ndb_server_info:
        method: package
        programs: []
      register: __ndb_common_member
      become: true

    - name: Check that the MySQL APT repository still has that version
      ansible.builtin.include_tasks:
        file: repository.yml
        apply:
          delegate_to: "{{ (ndb_common_mgmd_hosts + ndb_common_datanode_hosts) | first }}"
          connection: ssh
      vars:
        __ndb_common_host: "{{ __ndb_common_member | combine({'missing': ['ndbmtd'], 'server_packages': {}}) }}"
        __ndb_common_apt: >-
          {{ __ndb_common_host | lambdafs.cluster._package_plan(ndb_common_package_version | lambdafs.cluster._or_empty) }}
      when: __ndb_common_member.package_version | default('') | length > 0

- name: Check the NDB archive for new VMs against a data node
  when: __ndb_common_archive_name | length > 0
  vars:
    __ndb_common_data_node: "{{ hostvars[ndb_common_datanode_hosts | first] }}"
    __ndb_common_archive_name: >-
      {{ __ndb_common_data_node.ndb_common_archive | default('') | lambdafs.cluster._or_empty | lambdafs.cluster._archive_name
         if ndb_common_datanode_hosts and not _ndb_common_upgrading
            and __ndb_common_data_node.ndb_common_install_method | default('auto') in ['auto', 'archive'] else '' }}
  block:
    - name: Gather the command of the data node
      lambdafs.cluster._ndb_server_info:
        programs: []
        units: {ndb-datanode.service: []}
      register: __ndb_common_running
      delegate_to: "{{ ndb_common_datanode_hosts | first | default(omit) }}"
      connection: ssh
      ignore_unreachable: true
      become: true

    - name: Check that the data node runs from the archive
      ansible.builtin.assert:
        that: __ndb_common_binary | dirname | dirname | basename == __ndb_common_archive_name
        fail_msg: >-
          ndb_common_archive is {{ __ndb_common_archive_name }}, expected the archive of the running {{ __ndb_common_binary }}:
          add the VMs with the previous setting, then upgrade with playbooks/upgrade.yml
        quiet: true
      vars:
        __ndb_common_binary: "{{ __ndb_common_running.units['ndb-datanode.service'].command | default('') | split(' ') | first }}"
      when: __ndb_common_binary | length > 0
