---
# Kills the main process of `kill_unit` on `kill_host` as soon as the command `kill_when` returns; it has to print
# "watching" first. tasks/killed.yml checks afterwards that it happened; both identify the kill by `kill_name`.
- name: Create the watchers' output directory
  ansible.builtin.file:
    path: "{{ kill_directory }}"
    state: directory
    mode: "0700"
  delegate_to: localhost
  run_once: true

- name: Remove the output of an earlier watcher
  ansible.builtin.file:
    path: "{{ kill_directory }}/{{ kill_name }}"
    state: absent
  delegate_to: localhost
  run_once: true

- name: Start the watcher
  ansible.builtin.shell:
    cmd: >-
      {{ kill_when }} > {{ (kill_directory ~ '/' ~ kill_name) | quote }}
      && podman exec {{ kill_host }} systemctl kill --kill-whom=main --signal=KILL {{ kill_unit }}
  async: 3600
  poll: 0
  register: kill_job
  changed_when: true
  delegate_to: localhost
  run_once: true

- name: Record the watcher's job
  ansible.builtin.set_fact:
    kills: "{{ kills | default({}) | combine({kill_name: kill_place}) }}"
  vars:
    kill_place:
      job: "{{ kill_job.ansible_job_id }}"
      host: "{{ kill_host }}"
      unit: "{{ kill_unit }}"

- name: Wait for the watcher to start
  ansible.builtin.wait_for:
    path: "{{ kill_directory }}/{{ kill_name }}"
    search_regex: watching
    timeout: 600
  delegate_to: localhost
  run_once: true
