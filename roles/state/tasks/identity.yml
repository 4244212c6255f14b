---
- name: Check that the state directory belongs to this deployment
  lambdafs.cluster._deployment_identity:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_cluster_name }}"
    project: "{{ lambdafs_project }}"
    directory: "{{ __lambdafs_state_dir }}"
    earlier: "{{ _state_deployment | default({}) }}"
    on_aws: "{{ __lambdafs_on_aws }}"
    # On AWS, the deployment's first resource does that
    claim: >-
      {{ not __lambdafs_on_aws and __lambdafs_scope.playbook | default('') == 'site' and not _own_hosts_plan.problems }}
  register: __state_identity
  # A run that changes nothing can still report what it reaches without AWS
  failed_when: __state_identity.is_rejected is defined or (__state_identity.msg is defined and state_lock | bool)

# Unlike a registered result, a fact survives a later import that is skipped
- name: Store the identity of the deployment
  ansible.builtin.set_fact:
    _state_deployment: "{{ __state_identity }}"
  when: __state_identity.is_first | default(false)

- name: Print the account and region
  ansible.builtin.debug:
    msg: "{{ __state_identity.msg | default('Using ' ~ __state_identity.text | default('')) }}"
  when: __state_identity.is_first | default(true)
