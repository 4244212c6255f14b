---
DOCUMENTATION:
  name: benchmark_plan
  version_added: 0.1.0
  short_description: Get the menu entry and the answers that run a benchmark
  description:
    - Finds a benchmark's number in the menu, and the answers to the questions that the utility then asks.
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
  - name: Show the answers
    ansible.builtin.debug:
      msg: "{{ 'write' | lambdafs.cluster.benchmark_plan('lambdafs', settings) }}"

RETURN:
  _value:
    description: >-
      C(number) in the menu, C(answers) in their order, C(done), the text that marks a result, C(saving),
      the input that saves the latencies afterwards, C(warmup), the menu entries with their answers that run first,
      C(warmup_trials), and C(kill_interval), the seconds between kills of NameNodes.
    type: dict
    sample: {number: 10, answers: ['8', '16'], done: '', saving: [], warmup: [], warmup_trials: 0, kill_interval: 0}
