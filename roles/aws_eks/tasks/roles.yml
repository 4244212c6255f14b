---
- name: Create or update the IAM roles
  lambdafs.cluster._aws_retry:
    module: amazon.aws.iam_role
    region: "{{ lambdafs_region }}"
    name: "{{ item.name }}"
    path: "{{ __lambdafs_iam_path }}"
    description: "{{ item.description }}"
    assume_role_policy_document: "{{ item.trust | to_json }}"
    managed_policies: "{{ item.policies }}"
    purge_policies: false
    boundary: "{{ item.boundary or omit }}"
    create_instance_profile: false
    delete_instance_profile: false # the module prints a deprecation warning if this is not set
    tags: "{{ __lambdafs_tags }}"
    purge_tags: false
  loop: "{{ __aws_eks_pending_roles }}"
  loop_control:
    label: "{{ item.name }}"
  register: __aws_eks_created_roles

- name: Store the ARNs of the IAM roles
  ansible.builtin.set_fact:
    __aws_eks_created_arns: >-
      {{ __aws_eks_created_roles.results | selectattr('iam_role.arn', 'defined') | map(attribute='iam_role')
         | items2dict(key_name='role_name', value_name='arn') | combine(__aws_eks_created_arns | default({})) }}
