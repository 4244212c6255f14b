---
- name: Start the CPU samplers and pause unattended upgrades
  lambdafs.cluster._benchmark_cpu:
    state: started
    seconds: "{{ benchmark_timeout }}"
    pause_seconds: "{{ benchmark_timeout | int + 1200 }}"
  vars:
    ansible_ssh_retries: 0
  loop: "{{ __benchmark_sampled_hosts }}"
  delegate_to: "{{ item }}"
  become: true
  register: __benchmark_sampler
  failed_when: __benchmark_sampler.may_upgrade is defined # a measurement is valid without its CPU use
  ignore_unreachable: true

- name: Read the queue's counters and the CPU time of λFS's NameNodes
  lambdafs.cluster._openwhisk_benchmark:
    kubeconfig: "{{ __lambdafs_kubeconfig }}"
    namespace: "{{ lambdafs_openwhisk_namespace }}"
    release: "{{ lambdafs_openwhisk_release }}"
    queries: [queue, cpu, created]
    since: "{{ __benchmark_begin }}"
    timeout: 30
  register: __benchmark_before
  failed_when: false # the run is then invalid, but its manifest is still written
  connection: local
  delegate_to: localhost
  become: false
  when: __benchmark_uses_openwhisk and __benchmark_run.is_measured

- name: Start the leader, which waits for its followers
  lambdafs.cluster._transient_unit:
    name: "{{ __benchmark_units.leader }}"
    state: started
    argv: [/usr/bin/python3, "{{ __benchmark_run_dir }}/benchmark_leader.py", plan.json, outcome.json]
    user: "{{ lambdafs_ssh_user }}"
    directory: "{{ __benchmark_run_dir }}"
    environment: "{{ __benchmark_environment }}"
    output: "{{ __benchmark_run_dir }}/leader.log"
    properties: "{{ __benchmark_private_home if __benchmark_has_private_home and benchmark_followers else {} }}"
    seconds: "{{ benchmark_timeout }}"
  vars:
    ansible_ssh_retries: 0 # a second start could run the benchmark twice
  become: true

- name: Wait until the leader listens
  ansible.builtin.wait_for:
    path: "{{ __benchmark_run_dir }}/outcome.json"
    search_regex: '"phase": "(waiting|running|ended)"'
    timeout: "{{ benchmark_follower_timeout }}"
    msg: >-
      the leader shows no menu after {{ benchmark_follower_timeout }} s, expected one: see leader.log in
      {{ __benchmark_results }}

- name: Start the followers
  lambdafs.cluster._transient_unit:
    name: "{{ __benchmark_units.follower }}"
    state: started
    argv: "{{ __benchmark_program + ['-w'] }}"
    user: "{{ lambdafs_ssh_user }}"
    directory: "{{ benchmark_dir }}"
    environment: "{{ __benchmark_environment }}"
    output: "{{ __benchmark_run_dir }}/follower.log"
    seconds: "{{ benchmark_timeout }}"
  vars:
    __benchmark_heap: "{{ __benchmark_follower_heap }}"
  loop: "{{ benchmark_followers }}"
  delegate_to: "{{ item }}"
  become: true

- name: Wait for the leader to finish
  lambdafs.cluster._transient_unit:
    name: "{{ __benchmark_units.leader }}"
    state: finished
    timeout: "{{ benchmark_timeout | int + 60 }}"
  become: true
  register: __benchmark_end
