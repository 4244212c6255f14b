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
