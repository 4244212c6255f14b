---
# A measurement is valid without these logs, so a failure is only reported
- name: Fetch the logs of λFS's NameNodes
  lambdafs.cluster._openwhisk_namenode_logs:
    kubeconfig: "{{ __lambdafs_kubeconfig }}"
    namespace: "{{ lambdafs_openwhisk_namespace }}"
    release: "{{ lambdafs_openwhisk_release }}"
    path: "{{ __benchmark_results }}/namenodes"
    since: "{{ __benchmark_begin }}"
    max_bytes: "{{ '100 MB' | human_to_bytes }}"
    timeout: 120
  register: __benchmark_pod_logs
  failed_when: false # the last task reports it
  connection: local
  delegate_to: localhost
  become: false
  when: benchmark_system == 'lambdafs' and lambdafs_eks | bool and eks_openwhisk_kept_logs_mb | default(1) | int > 0

# Their unit hides the database password
- name: Read the logs of HopsFS's NameNodes
  ansible.builtin.command:
    cmd: >-
      journalctl --unit=hopsfs-namenode --quiet --utc --output=short-iso-precise --lines=20000 --reverse
      --since='{{ __benchmark_begin | to_datetime('%Y-%m-%dT%H%M%SZ') }} UTC'
  loop: "{{ __lambdafs_scaled.namenode_hopsfs if benchmark_system == 'hopsfs' else [] }}"
  delegate_to: "{{ item }}"
  become: true
  register: __benchmark_journals
  no_log: true # Java prints the options in JAVA_TOOL_OPTIONS
  changed_when: false
  failed_when: false # the last task reports it
  ignore_unreachable: true

- name: Create the directory for the logs of HopsFS's NameNodes
  ansible.builtin.file:
    path: "{{ __benchmark_results }}/namenodes"
    state: directory
    mode: "0700"
  connection: local
  delegate_to: localhost
  become: false
  when: benchmark_system == 'hopsfs'

- name: Store the logs of HopsFS's NameNodes
  ansible.builtin.copy:
    content: "{{ item.stdout_lines | reverse | join('\n') }}\n"
    dest: "{{ __benchmark_results }}/namenodes/{{ item.item }}.log"
    mode: "0600"
  loop: "{{ __benchmark_journals.results | default([]) | selectattr('stdout_lines', 'defined') }}"
  no_log: true
  diff: false
  connection: local
  delegate_to: localhost
  become: false

- name: Remove the secrets from the NameNodes' logs
  lambdafs.cluster._redact_logs:
    path: "{{ __benchmark_results }}/namenodes"
    state_dir: "{{ __lambdafs_state_dir }}"

- name: Report missing NameNode logs
  ansible.builtin.debug:
    msg: "Some NameNode logs were not stored: {{ __benchmark_log_problems | join('; ') }}"
  vars:
    __benchmark_log_problems: >-
      {{ __benchmark_pod_logs.problems | default([])
         + ([__benchmark_pod_logs] + __benchmark_journals.results | default([])) | map(attribute='msg', default='') | select }}
  when: __benchmark_log_problems | length > 0
