---
- name: Require that the teardown was confirmed
  lambdafs.cluster._guard:
    name: teardown is confirmed
    state: required
    hosts: [localhost]
    action: remove the deployment
  run_once: true

# OpenWhisk is removed first, so that the kubeconfig of another cluster is rejected before any host is changed
- name: Remove OpenWhisk from Kubernetes
  ansible.builtin.include_role:
    name: lambdafs.cluster.eks_openwhisk
    tasks_from: uninstall.yml
    apply:
      tags: [teardown]
  when: inventory_hostname == 'localhost' and lambdafs_eks | bool and __teardown_own.is_current

- name: Record that the hosts are about to lose their marks
  lambdafs.cluster._vm_files:
    files: ["{{ _own_hosts_plan.removal | combine({'mode': '0600'}) }}"]
  connection: local
  when: inventory_hostname == 'localhost' and __teardown_own.is_current and _own_hosts_plan.proven | length > 0

- name: Stop and disable the deployment's services
  lambdafs.cluster._own_teardown:
    mark: "{{ __teardown_mark }}"
    state: stopped
  become: true
  when: inventory_hostname in __teardown_own.hosts

- name: Remove the deployment's entries in the home and the shell profile
  ansible.builtin.include_role:
    name: lambdafs.cluster.driver_vm
    tasks_from: remove.yml
    apply:
      tags: [teardown]
  vars:
    _driver_vm_keeps_home: "{{ not __teardown_own.is_current }}" # the new machines may share the home directory
  when: inventory_hostname in __teardown_own.hadoop_hosts

- name: Delete the deployment's data, software and units, and the host's mark
  lambdafs.cluster._own_teardown:
    mark: "{{ __teardown_mark }}"
    state: absent
    checksums: "{{ __lambdafs_software_checksums }}"
    hadoop_home: "{{ __teardown_inspected.hadoop_home }}"
  become: true
  when: inventory_hostname in __teardown_own.hosts

- name: Record that the host is torn down
  lambdafs.cluster._guard:
    name: the host is torn down
    state: passed

- name: Delete the state once every host is torn down
  when: inventory_hostname == 'localhost' and __teardown_own.is_current
  block:
    - name: Check that every host and OpenWhisk were reached
      ansible.builtin.assert:
        that: __teardown_own.unfinished | length == 0
        fail_msg: "{{ __teardown_own.unfinished | join('\n') }}"
        quiet: true

    - name: Require that every host is torn down
      lambdafs.cluster._guard:
        name: the host is torn down
        state: required
        hosts: "{{ __teardown_own.hosts }}"
        action: delete the state

    - name: Delete the state on the control node
      ansible.builtin.import_tasks: state_files.yml
      vars:
        __teardown_files: "{{ ['records.json'] + teardown_state_files + ['hosts.json'] }}"
      when: __teardown_own.deletes_state
