---
# Writes __status_content to __status_path
- name: Check that the report path is not a directory
  ansible.builtin.assert:
    that: __status_target is not directory
    fail_msg: >-
      {{ __status_path }} is a directory, expected a file to write to: use a path such as {{ __status_target }}/status
    quiet: true

- name: Check that the report replaces no other file
  ansible.builtin.assert:
    that: __status_foreign | length == 0
    fail_msg: "{{ __status_foreign | join('\n') }}"
    quiet: true
  vars:
    __status_foreign: >-
      {{ __status_target | lambdafs.cluster._output_problems(__status_setting, __status_kind) }}

- name: Create the report directory
  ansible.builtin.file:
    path: "{{ __status_target | dirname }}"
    state: directory
    mode: "0700"
  changed_when: false # writing a report does not change the deployment
  when: __status_target | dirname is not directory # an existing directory keeps its mode

- name: Write the report file
  ansible.builtin.copy:
    content: "{{ __status_content }}\n"
    dest: "{{ __status_target }}"
    mode: "0600"
  diff: false
  changed_when: false # writing a report does not change the deployment
