---
- name: Check that EC2 has modified every volume
  ansible.builtin.assert:
    that: __aws_compute_deferred | length == 0
    fail_msg: |-
      {{ __aws_compute_deferred.values() | join(' ') }}
      Everything else is done. To finish, run this at that time:
        {{ 'site' | lambdafs.cluster._command_of_this_run({}) }}
    quiet: true
