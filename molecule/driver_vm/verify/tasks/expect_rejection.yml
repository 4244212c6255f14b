---
- name: Run the role with invalid settings
  block:
    - name: Run the entry point
      ansible.builtin.include_role:
        name: lambdafs.cluster.driver_vm
        tasks_from: preflight.yml

    - name: Record that the role did not fail
      ansible.builtin.set_fact:
        refusal: nothing was refused
  rescue:
    - name: Record the error message
      ansible.builtin.set_fact:
        refusal: >-
          {{ failures | map(attribute='msg') | select('search', expected[0] | regex_escape) | first | default(failures[0].msg) }}
      vars:
        failures: "{{ [ansible_failed_result] + ansible_failed_result.results | default([]) }}"

- name: Check that the error gives the reason in one line
  ansible.builtin.assert:
    that: "expected | reject('in', refusal) | length == 0 and '\n' not in refusal"
    fail_msg: "Found: {{ refusal }}; expected in it: {{ expected | join(', ') }}"
    quiet: true
