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
    - name: Retry the benchmark
      ansible.builtin.include_tasks: benchmark.yml
