---
- name: Check that surplus NameNode deployments may be removed
  ansible.builtin.assert:
    that: eks_openwhisk_namenode_prune | bool or __eks_openwhisk_surplus | length == 0
    fail_msg: >-
      {{ __eks_openwhisk_surplus | join(', ') }} registered, expected {{ eks_openwhisk_namenodes }} deployments;
      nothing was changed: to remove them, add -e lambdafs_namenode_prune=true
    quiet: true
  vars:
    __eks_openwhisk_surplus: "{{ __eks_openwhisk_present | reject('in', __eks_openwhisk_wanted) }}"
