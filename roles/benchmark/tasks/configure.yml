---
- name: Check the benchmark settings
  ansible.builtin.import_tasks: preflight.yml

- name: Compare the benchmark utility's files with the settings
  lambdafs.cluster._hadoop_config_info:
    files: >-
      {{ [{'path': __benchmark_jar, 'state': 'file'},
          {'path': __benchmark_key, 'state': 'file', 'owner': lambdafs_ssh_user if __benchmark_has_private_home else none}]
         + __benchmark_setup }}
  become: true
  vars:
    ansible_become_user: "{{ lambdafs_ssh_user }}" # the home may deny root
  register: __benchmark_compared

- name: Set up the benchmark utility if its files differ
  ansible.builtin.include_tasks: set_up.yml
  when: (__benchmark_compared.differing | length > 0) | lambdafs.cluster._or_forced
