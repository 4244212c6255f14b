---
# Runs on the control node, and leaves the answer in __status_openwhisk_*
- name: Ask OpenWhisk
  connection: local
  block:
    - name: Find the release's keys and the host name of the API
      ansible.builtin.import_role:
        name: lambdafs.cluster.eks_openwhisk
        tasks_from: status.yml
        public: true
  rescue:
    - name: Keep the reason for the page
      ansible.builtin.set_fact:
        __status_openwhisk_problem: >-
          {{ ansible_failed_task.name }}:
          {{ ansible_failed_result.stderr | default(ansible_failed_result.msg, true) | default('failed') }}

- name: Keep the answer for the page
  ansible.builtin.set_fact:
    __status_openwhisk_answer: "{{ __status_openwhisk }}"
