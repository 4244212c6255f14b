---
- name: Check the benchmark and its settings
  ansible.builtin.assert:
    that: __benchmark_problems | length == 0
    fail_msg: "{{ __benchmark_problems | join('; ') }}"
    quiet: true

- name: Check that the paths file exists
  ansible.builtin.assert:
    that: __benchmark_paths_file is file
    fail_msg: >-
      benchmark_paths_file is {{ __benchmark_paths_file }}, which does not exist, expected a file on the control node;
      correct it
    quiet: true
  when: benchmark_paths_file is truthy

- name: Check that the control node can store the results
  ansible.builtin.assert:
    that: __benchmark_store_problem | length == 0
    fail_msg: "{{ __benchmark_store_problem }}"
    quiet: true
  vars:
    __benchmark_store_problem: >-
      {{ benchmark_results_dir | lambdafs.cluster._local_path | lambdafs.cluster._results_dir_problem }}

- name: Check that the results can be written and fetched
  lambdafs.cluster._vm_check:
  loop: "{{ __benchmark_hosts }}"
  delegate_to: "{{ item }}"

- name: Ping the leader and the followers
  ansible.builtin.ping:
  loop: "{{ __benchmark_hosts }}"
  delegate_to: "{{ item }}"
  ignore_unreachable: true
  register: __benchmark_pings

- name: Check that every VM is reachable
  ansible.builtin.assert:
    that: __benchmark_unreachable | length == 0
    fail_msg: >-
      {{ __benchmark_unreachable | join(', ') }} cannot be reached over SSH, expected the leader and all followers to answer;
      {{ 'repair them, or terminate them so that their Auto Scaling group replaces them' if __lambdafs_on_aws
         else 'repair them, or remove them from the inventory' }}
    quiet: true

- name: Inspect the utility's jar on every VM
  ansible.builtin.stat:
    path: "{{ benchmark_dir }}/{{ benchmark_jar }}"
    get_checksum: false
    get_mime: false
    get_attributes: false
  loop: "{{ __benchmark_hosts }}"
  delegate_to: "{{ item }}"
  register: __benchmark_jars

- name: Check that the benchmark utility is installed
  ansible.builtin.assert:
    that: __benchmark_missing | length == 0
    fail_msg: >-
      {{ benchmark_dir }}/{{ benchmark_jar }} is not on {{ __benchmark_missing | join(', ') }}, expected the benchmark
      utility; set lambdafs_software or driver_vm_benchmark_archive, and run site.yml --tags driver
    quiet: true

- name: Check the client classes
  ansible.builtin.import_tasks: client.yml

- name: Query the benchmark units
  lambdafs.cluster._transient_unit_info:
    names: "{{ __benchmark_units }}"
  loop: "{{ __benchmark_hosts }}"
  delegate_to: "{{ item }}"
  become: true
  register: __benchmark_found

- name: Check that no other benchmark is running
  ansible.builtin.assert:
    that: __benchmark_busy | length == 0
    fail_msg: >-
      {{ __benchmark_busy | join(', ') }} is still running, expected no other benchmark; wait for it, or stop it there with
      systemctl stop 'lambdafs-benchmark-*'
    quiet: true

- name: Get the Java version
  ansible.builtin.command:
    argv: ["{{ benchmark_java_home }}/bin/java", -version]
  loop: "{{ __benchmark_hosts }}"
  delegate_to: "{{ item }}"
  register: __benchmark_java_versions
  check_mode: false
  changed_when: false

- name: Get the Hadoop version
  lambdafs.cluster._program_output:
    argv: ["{{ benchmark_hadoop_home }}/bin/hdfs", version]
    environment: "{{ __benchmark_environment }}"
  register: __benchmark_hadoop_version

- name: Gather facts about the VMs
  ansible.builtin.setup:
    gather_subset: ["!all", "!min", platform, distribution, hardware]
    filter: "{{ __benchmark_vm_facts }}"
  loop: "{{ __benchmark_hosts }}"
  delegate_to: "{{ item }}"
  delegate_facts: true
  register: __benchmark_vms

# Before the run, so that an unreadable setting does not waste it
- name: Record the settings for the manifest
  ansible.builtin.set_fact:
    __benchmark_recorded: "{{ lookup('lambdafs.cluster._redacted', value=__benchmark_given) }}"
  vars:
    __benchmark_given: "{{ dict(__benchmark_setting_names | zip(query('ansible.builtin.vars', *__benchmark_setting_names))) }}"
