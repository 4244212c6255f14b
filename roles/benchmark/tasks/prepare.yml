---
- name: Create the run directory
  ansible.builtin.file:
    path: "{{ __benchmark_run_dir }}"
    state: directory
    owner: "{{ lambdafs_ssh_user }}"
    group: "{{ __lambdafs_ssh_group }}"
    mode: "0755"
  loop: "{{ __benchmark_hosts }}"
  delegate_to: "{{ item }}"
  become: true

- name: Create the followers' output directories
  lambdafs.cluster._vm_files:
    record: true
    files: "{{ __benchmark_follower_directories }}"
  loop: "{{ benchmark_followers }}"
  delegate_to: "{{ item }}"
  become: true

- name: Copy the paths file
  ansible.builtin.copy:
    src: "{{ __benchmark_paths_file }}"
    dest: "{{ __benchmark_run_dir }}/paths.txt"
    mode: "0644"
  loop: "{{ __benchmark_hosts if benchmark_paths_file else [] }}"
  delegate_to: "{{ item }}"

- name: Install the program that drives the utility's menu, and its plan
  lambdafs.cluster._vm_files:
    files:
      - path: "{{ __benchmark_run_dir }}/benchmark_leader.py"
        content: "{{ lookup('ansible.builtin.file', 'benchmark_leader.py', rstrip=false) }}"
        mode: "0755"
      - path: "{{ __benchmark_run_dir }}/benchmark_namenodes.py"
        content: "{{ lookup('ansible.builtin.file', 'benchmark_namenodes.py', rstrip=false) }}"
        mode: "0644"
      - path: "{{ __benchmark_run_dir }}/plan.json"
        content: "{{ __benchmark_plan | to_nice_json }}\n"
        owner: "{{ lambdafs_ssh_user }}"
        group: "{{ __lambdafs_ssh_group }}"
        mode: "0600"

- name: List earlier results
  ansible.builtin.find:
    paths: ["{{ benchmark_dir }}/output", "{{ benchmark_dir }}/random_workload_data"]
    recurse: true
  register: __benchmark_before

- name: Read the queue's counters before the load
  lambdafs.cluster._openwhisk_queue_info:
    kubeconfig: "{{ __lambdafs_kubeconfig }}"
    namespace: "{{ lambdafs_openwhisk_namespace }}"
    release: "{{ lambdafs_openwhisk_release }}"
    timeout: 30
  register: __benchmark_queue_before
  failed_when: false # the run is then invalid, but its manifest is still written
  connection: local
  delegate_to: localhost
  become: false
  when: benchmark_system == 'lambdafs' and lambdafs_eks | bool and __benchmark_plan.done | length > 0

- name: Start to record the CPU use
  ansible.builtin.include_tasks: cpu.yml
  vars:
    __benchmark_cpu_state: started
    __benchmark_periods: []
  when: __benchmark_plan.done | length > 0

- name: Remember the CPU time of λFS's NameNodes
  ansible.builtin.set_fact:
    __benchmark_cpu_before: "{{ __benchmark_cpu_times.pods | default(none) }}"
