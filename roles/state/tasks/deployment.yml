---
# Before a playbook's first change. Those that report or end the bill work with any release, and search by themselves
- name: Check that no newer release has configured the deployment, and record this one
  lambdafs.cluster._deployment_release:
    region: "{{ lambdafs_region }}"
    store: "{{ __lambdafs_records }}"
    release: "{{ lookup('community.general.collection_version', 'lambdafs.cluster') }}"
    scope: "{{ __lambdafs_scope }}"
    confirm_downgrade: "{{ confirm_downgrade | default('') | lambdafs.cluster._or_empty }}"
  register: _state_release
  when:
    - __lambdafs_scope is defined
    - __lambdafs_scope.playbook not in ['status', 'stop', 'support_bundle', 'teardown']
    - __lambdafs_on_aws or not _own_hosts_plan.problems # the run is about to be rejected

# Such a run can only provision. The hosts of another inventory would not get this fact
- name: Read the default databases in a run without an inventory
  ansible.builtin.set_fact: # noqa: var-naming[no-role-prefix]
    __lambdafs_databases: "{{ _state_release.default_databases }}"
  when: __lambdafs_databases is not defined and _state_release.default_databases is defined and groups['all'] | length == 0

# Once its hosts are recorded, a deployment without this record would pass for one of an earlier release
- name: Record the databases of a new deployment on your own machines
  ansible.builtin.import_tasks: databases.yml
  when:
    - not __lambdafs_on_aws and __lambdafs_scope.playbook | default('') == 'site'
    - not _own_hosts_plan.problems and _own_hosts_plan.record.path is not file
    - __lambdafs_scope.tags | difference(['health', 'preflight', 'verify']) | length > 0

- name: Check that the deployment exists
  lambdafs.cluster._deployment_search:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_cluster_name }}"
    project: "{{ lambdafs_project }}"
    eks_cluster_name: "{{ lambdafs_eks_cluster_name }}"
  when:
    - _state_release.pending_tags is defined
    # site.yml creates it, or in check mode would have; restore.yml --tags state precedes site.yml
    - __lambdafs_scope.playbook != 'site' and not (ansible_check_mode and _aws_compute_found is defined)
    - __lambdafs_scope.tags != ['state']
