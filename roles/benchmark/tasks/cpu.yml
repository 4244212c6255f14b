---
# Runs before and after the load
- name: Start or stop the CPU samplers and the pause of unattended upgrades
  lambdafs.cluster._benchmark_cpu:
    state: "{{ __benchmark_cpu_state }}"
    seconds: "{{ benchmark_timeout }}"
    periods: "{{ __benchmark_periods }}"
    pause_seconds: "{{ __benchmark_pause_seconds[__benchmark_cpu_state] }}"
  vars:
    ansible_ssh_retries: 0
  loop: "{{ [__benchmark_cpu_tiers.values() | list, __benchmark_tiers.ndb_mgmd, __benchmark_tiers.ndb_sql] | flatten | unique }}"
  delegate_to: "{{ item }}"
  become: true
  register: __benchmark_cpu_samples
  # A measurement is valid without its CPU use, which then stays empty
  failed_when: __benchmark_cpu_state == 'started' and __benchmark_cpu_samples.may_upgrade is defined
  ignore_unreachable: true

- name: Read the CPU time of λFS's NameNodes
  lambdafs.cluster._openwhisk_cpu_info:
    kubeconfig: "{{ __lambdafs_kubeconfig }}"
    namespace: "{{ lambdafs_openwhisk_namespace }}"
    release: "{{ lambdafs_openwhisk_release }}"
    after: "{{ __benchmark_periods | flatten | last | default(0) }}"
    timeout: 30
  register: __benchmark_cpu_times
  failed_when: false # a measurement is valid without its CPU use, which then stays empty
  connection: local
  delegate_to: localhost
  become: false
  when: benchmark_system == 'lambdafs' and lambdafs_eks | bool

- name: Report why the CPU use of a tier will be empty
  ansible.builtin.debug:
    msg: "{{ __benchmark_cpu_failures | map('lambdafs.cluster._failure_text') }}"
  vars:
    __benchmark_cpu_failures: "{{ (__benchmark_cpu_samples.results + [__benchmark_cpu_times]) | selectattr('msg', 'defined') }}"
  when: __benchmark_cpu_failures | length > 0
