---
DOCUMENTATION:
  name: benchmark_workload
  version_added: 0.1.0
  short_description: Compose the benchmark utility's workload.yaml
  description:
    - Maps the settings of the Spotify workload to the utility's property names.
  author:
    - lambdafs.cluster developers (@lambdafs)
  options:
    _input:
      description: Settings of the role C(benchmark) whose names begin with C(workload_), without the role's prefix.
      type: dict
      required: true

EXAMPLES: |
  - name: Show workload.yaml
    ansible.builtin.debug:
      msg: "{{ settings | lambdafs.cluster.benchmark_workload }}"

RETURN:
  _value:
    description: Value by name.
    type: dict
    sample: {num.worker.threads: '4'}
