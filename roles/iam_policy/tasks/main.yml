---
- name: Check that the state directory belongs to this deployment
  lambdafs.cluster._deployment_identity:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_cluster_name }}"
    project: "{{ lambdafs_project }}"
    directory: "{{ __lambdafs_state_dir }}"
    offline: true
    profile: "" # no credentials are used, so a profile beside access keys is no conflict

- name: Check that the policy fits into a managed policy
  ansible.builtin.assert:
    that: __iam_policy_size | int <= 6144
    fail_msg: >-
      The policy has {{ __iam_policy_size }} characters, expected at most 6144, which is IAM's limit: shorten
      lambdafs_project, lambdafs_eks_cluster_name or backup_location.
    quiet: true

- name: Write the operator's policy and the permissions boundary
  lambdafs.cluster._vm_files:
    files:
      - path: "{{ __lambdafs_state_dir }}"
        state: directory
        mode: "0700"
        force: false
      - path: "{{ __iam_policy_dir }}"
        state: directory
        mode: "0700"
        force: false
      - path: "{{ __iam_policy_dir }}/operator-policy.json"
        content: "{{ __iam_policy_files.managed | to_nice_json(indent=2, sort_keys=false) }}\n"
        mode: "0644"
      - path: "{{ __iam_policy_dir }}/role-boundary.json"
        content: "{{ __iam_policy_files.boundary | to_nice_json(indent=2, sort_keys=false) }}\n"
        mode: "0644"

- name: Print the commands that create the IAM policies
  ansible.builtin.debug:
    msg:
      - >-
        aws iam create-policy --path /{{ lambdafs_project }}/ --policy-name {{ __lambdafs_role_boundary }}
        --policy-document {{ ('file://' ~ __iam_policy_dir ~ '/role-boundary.json') | quote }}
      - >-
        aws iam create-policy --policy-name {{ lambdafs_cluster_name }}-operator
        --policy-document {{ ('file://' ~ __iam_policy_dir ~ '/operator-policy.json') | quote }}

- name: Generate the policies of the deadline
  when: lambdafs_stop_after | lambdafs.cluster._or_empty | lambdafs.cluster._parse_duration is truthy
  block:
    - name: Write the deadline's policy and permissions boundary
      lambdafs.cluster._vm_files:
        files:
          - path: "{{ __iam_policy_dir }}/deadline-policy.json"
            content: "{{ __iam_policy_deadline.managed | to_nice_json(indent=2, sort_keys=false) }}\n"
            mode: "0644"
          - path: "{{ __iam_policy_dir }}/deadline-boundary.json"
            content: "{{ __iam_policy_deadline.boundary | to_nice_json(indent=2, sort_keys=false) }}\n"
            mode: "0644"
      vars:
        __iam_policy_deadline: "{{ __lambdafs_policy_settings | lambdafs.cluster._deadline_policies(lambdafs_cluster_name) }}"

    - name: Print the commands that create the deadline's IAM policies
      ansible.builtin.debug:
        msg:
          - >-
            aws iam create-policy --path /{{ lambdafs_project }}/ --policy-name {{ lambdafs_cluster_name }}-deadline-boundary
            --policy-document {{ ('file://' ~ __iam_policy_dir ~ '/deadline-boundary.json') | quote }}
          - >-
            aws iam create-policy --policy-name {{ lambdafs_cluster_name }}-deadline
            --policy-document {{ ('file://' ~ __iam_policy_dir ~ '/deadline-policy.json') | quote }}
