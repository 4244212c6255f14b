---
- name: Record the start time
  ansible.builtin.set_fact:
    __benchmark_begin: "{{ now(utc=true, fmt='%Y-%m-%dT%H%M%SZ') }}"

# Outside the block, which would fetch the previous run's outcome after a failure
- name: Remove the previous run directory
  lambdafs.cluster._benchmark_cleanup:
    path: "{{ __benchmark_run_dir }}"
    strict: true # the leader imports from it, and anyone can write to its parent
  vars:
    ansible_ssh_retries: "{{ __lambdafs_ssh_retries }}"
  loop: "{{ __benchmark_hosts }}"
  delegate_to: "{{ item }}"
  become: true

- name: Run the benchmark and always fetch its output
  vars:
    ansible_ssh_retries: "{{ __lambdafs_ssh_retries }}"
  block:
    - name: Prepare the VMs for the run
      ansible.builtin.include_tasks: prepare.yml

    - name: Start the leader, which waits for its followers
      lambdafs.cluster._transient_unit:
        name: "{{ __benchmark_leader_unit }}"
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
        name: "{{ __benchmark_follower_unit }}"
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
        name: "{{ __benchmark_leader_unit }}"
        state: finished
        timeout: "{{ benchmark_timeout | int + 60 }}"
      become: true
      register: __benchmark_end
  always:
    - name: Stop the leader and the followers
      lambdafs.cluster._transient_unit:
        name: "{{ item.0 }}"
        state: stopped
      loop: >-
        {{ [[__benchmark_leader_unit, inventory_hostname]]
           + ([__benchmark_follower_unit] | product(benchmark_followers) | map('list') | list) }}
      delegate_to: "{{ item.1 }}"
      become: true
      register: __benchmark_stopped
      ignore_unreachable: true # the other VMs still have to stop, and have output

    - name: Check that the results can be fetched from the leader
      ansible.builtin.assert:
        that: inventory_hostname not in __benchmark_lost
        fail_msg: >-
          {{ inventory_hostname }} cannot be reached over SSH, expected to fetch the results from it. Its benchmark may run
          for {{ benchmark_timeout }} s, and logs to {{ __benchmark_run_dir }}/leader.log, which the next benchmark deletes.
          When the VM answers, copy that file if you need it, and run again
        quiet: true

    - name: Fetch the results
      ansible.builtin.include_tasks: fetch.yml

    - name: Keep the results of a job of AWX
      ansible.builtin.include_tasks: keep.yml
      when: awx_job_id is defined

- name: Check that the benchmark has a valid result
  ansible.builtin.assert:
    that: __benchmark_outcome.phase == 'ended' and __benchmark_outcome.problems | length == 0
    fail_msg: >-
      {{ __benchmark_outcome
         | lambdafs.cluster._benchmark_failure(benchmark_name | lambdafs.cluster._or_empty, __benchmark_location) }}
    success_msg: >-
      {{ benchmark_name }} has finished, with the metadata cache {{ __benchmark_cache | ternary('on', 'off', 'unknown') }};
      its results are in {{ __benchmark_location }}
    quiet: "{{ _benchmark_experiment is defined }}"
