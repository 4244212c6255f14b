---
DOCUMENTATION:
  name: benchmark_problems
  version_added: 0.1.0
  short_description: Validate the settings of a benchmark
  description:
    - Checks names, numbers and percentages before anything is started.
  author:
    - lambdafs.cluster developers (@lambdafs)
  positional: system, settings
  options:
    _input: {}
    system: {}
    settings: {}
  extends_documentation_fragment:
    - lambdafs.cluster._benchmark

EXAMPLES: |
  - name: Check a benchmark
    ansible.builtin.assert:
      that: "{{ 'write' | lambdafs.cluster.benchmark_problems('lambdafs', settings) == [] }}"

RETURN:
  _value:
    description: One sentence for each problem.
    type: list
    elements: str
