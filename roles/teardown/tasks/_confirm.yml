---
- name: Check that confirm_teardown matches the cluster name
  ansible.builtin.assert:
    that: teardown_confirm == lambdafs_cluster_name
    fail_msg: >-
      Nothing was removed: found confirm_teardown='{{ teardown_confirm }}', expected the name of the cluster.
      To remove {{ __teardown_listed }},
      add -e confirm_teardown={{ lambdafs_cluster_name }}
    quiet: true
  when: not ansible_check_mode

- name: Record that the teardown was confirmed
  lambdafs.cluster.guard:
    name: teardown is confirmed
    state: passed
