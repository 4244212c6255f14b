---
- name: Print the data that is deleted although it is not the deployment's
  ansible.builtin.debug:
    msg:
      Deleted only if confirm_data_loss names it: "{{ __teardown_losses.lines }}"
  when: __teardown_losses.lines | length > 0

- name: Report the newest backup
  ansible.builtin.import_role:
    name: lambdafs.cluster.backup
    tasks_from: newest.yml

- name: Check that confirm_teardown matches the cluster name
  ansible.builtin.assert:
    that: teardown_confirm == lambdafs_cluster_name
    fail_msg: >-
      Nothing was removed: found confirm_teardown='{{ teardown_confirm }}', expected the name of the cluster.
      To remove {{ __teardown_listed }},
      add -e confirm_teardown={{ lambdafs_cluster_name }}{{ __teardown_losses.problem and ' and the following. ' }}{{
      __teardown_losses.problem }}
    quiet: true
  when: not ansible_check_mode

- name: Check that confirm_data_loss names the data that is not the deployment's
  ansible.builtin.assert:
    that: __teardown_losses.problem | length == 0
    fail_msg: "Nothing was removed. {{ __teardown_losses.problem }}"
    quiet: true
  when: not ansible_check_mode

- name: Record that the teardown was confirmed
  lambdafs.cluster._guard:
    name: teardown is confirmed
    state: passed
