---
# Runs on λFS's driver
- name: Delete the variants' software
  lambdafs.cluster._variant_files:
    state: absent
  loop: "{{ [inventory_hostname] + groups['client_lambdafs'] | default([]) }}"
  delegate_to: "{{ item }}"
  become: true
  ignore_unreachable: true # a client may be terminating
  any_errors_fatal: false
