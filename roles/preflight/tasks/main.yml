---
- name: Run the preflight checks
  tags: [always, preflight]
  block:
    # As a role dependency, its argument validation would run first and report fewer problems
    - name: Load the settings
      ansible.builtin.import_role:
        name: lambdafs.cluster.settings
        rolespec_validate: false

    - name: Check the settings
      lambdafs.cluster._validate_settings:

    - name: Check the programs and Python packages of the control node
      ansible.builtin.assert:
        that: __preflight_not_installed | length == 0
        fail_msg: "The control node lacks {{ __preflight_not_installed | join('; ') }}"
        quiet: true
      vars:
        __preflight_not_installed: >-
          {{ __preflight_programs | lambdafs.cluster._missing_requirements(['kubernetes'] if lambdafs_eks | bool else []) }}
        __preflight_programs: "{{ ['ssh', 'ssh-keygen'] + (__preflight_eks_programs if lambdafs_eks | bool else []) }}"
        # The chart is cloned with Git unless eks_openwhisk_chart_git is empty
        __preflight_eks_programs: >-
          {{ ['helm'] + ([__lambdafs_aws] if __lambdafs_on_aws else [])
             + (['git'] if eks_openwhisk_chart_git | default(true) else []) }}

    - name: Check the identity of the deployment
      ansible.builtin.import_role:
        name: lambdafs.cluster.state
        tasks_from: identity.yml

    - name: Check the AWS account
      ansible.builtin.import_tasks: account.yml
      when: __lambdafs_on_aws
