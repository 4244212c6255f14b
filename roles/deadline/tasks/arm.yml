---
- name: Create or update the resources of the deadline
  block:
    - name: Create or update the IAM role of the deadline
      lambdafs.cluster._aws_retry:
        module: amazon.aws.iam_role
        region: "{{ lambdafs_region }}"
        name: "{{ _deadline_plan.role_name }}"
        path: "{{ _deadline_plan.role.path }}"
        assume_role_policy_document: "{{ _deadline_plan.role.trust }}"
        boundary: "{{ _deadline_plan.role.boundary or omit }}"
        create_instance_profile: false
        delete_instance_profile: false # the module prints a deprecation warning if this is not set
        tags: "{{ _deadline_plan.role.tags }}"
        purge_tags: false
      when: _deadline_plan.role | length > 0

    - name: Allow the IAM role to stop the deployment
      lambdafs.cluster._aws_retry:
        module: amazon.aws.iam_policy
        region: "{{ lambdafs_region }}"
        iam_type: role
        iam_name: "{{ _deadline_plan.role_name }}"
        policy_name: "{{ _deadline_plan.policy.name }}"
        policy_json: "{{ _deadline_plan.policy.document }}"
      when: _deadline_plan.policy | length > 0 and not (ansible_check_mode and _deadline_plan.is_new)

    - name: Create or update the state machine of the deadline
      lambdafs.cluster._aws_retry:
        module: community.aws.stepfunctions_state_machine
        region: "{{ lambdafs_region }}"
        name: "{{ _deadline_plan.machine.name }}"
        definition: "{{ _deadline_plan.machine.definition }}"
        role_arn: "{{ _deadline_plan.machine.role_arn }}"
        tags: "{{ _deadline_plan.machine.tags }}"
        purge_tags: false
      when: _deadline_plan.machine | length > 0
  rescue:
    - name: Fail because the deadline could not be set up
      ansible.builtin.fail:
        msg: >-
          Could not set up the deadline of lambdafs_stop_after: {{ ansible_failed_result | lambdafs.cluster._failure_text }}.
          If access was denied, create the deadline's policy and permissions boundary, which playbooks/iam_policy.yml
          generates with this setting.

- name: Keep moving the deadline until this run ends
  lambdafs.cluster._deadline:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_cluster_name }}"
    project: "{{ lambdafs_project }}"
    eks_cluster_name: "{{ lambdafs_eks_cluster_name }}"
    operation: move
    stop_after: "{{ _deadline_plan.stop_after }}"
    timeout: "{{ lambdafs_instance_timeout }}"
    extend: "{{ deadline_extend }}"
    wait: "{{ _deadline_waits | default(false) }}"
  register: __deadline_moved
  # Step Functions may not know a new state machine yet
  until: "'StateMachineDoesNotExist' not in __deadline_moved.msg | default('')"
  retries: 12
  delay: 5

- name: Print the deadline
  ansible.builtin.debug:
    msg: The deployment stops {{ _deadline_plan.stop_after }} after this run ends, unless another playbook uses it.
  when: not ansible_check_mode and deadline_extend | bool
