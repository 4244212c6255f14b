---
__iam_policy_files: >-
  {{ __lambdafs_policy_settings | combine({'backup_location': backup_location | default('') | lambdafs.cluster._local_source})
     | lambdafs.cluster._iam_policies }}
__iam_policy_dir: "{{ __lambdafs_state_dir }}/iam"
__iam_policy_size: "{{ __iam_policy_files.managed | to_json(separators=[',', ':']) | length }}"
