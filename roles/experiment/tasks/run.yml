---
- name: Run the benchmark with one retry
  block:
    - name: Run the benchmark
      ansible.builtin.include_tasks: benchmark.yml
  rescue:
    - name: Report the failed run
      ansible.builtin.debug:
        msg: >-
          {{ __experiment_run.benchmark }} failed and will be retried:
          {{ ansible_failed_result | lambdafs.cluster._failure_text }}
    # Requests to pending NameNodes have timed out, so OpenWhisk takes its invoker for unhealthy and rejects all others
    - name: Restart OpenWhisk and one NameNode of each deployment
      ansible.builtin.include_tasks: deployments.yml
      when: __experiment_size.starts_namenodes | default(false)
    - name: Retry the benchmark
      ansible.builtin.include_tasks: benchmark.yml
