---
- name: Wait for the VMs that were created or started
  ansible.builtin.include_tasks:
    file: running.yml
    apply:
      tags: [compute, configure]
  when: not _aws_compute_settled

- name: Collect the SSH host keys of the VMs
  ansible.builtin.import_tasks: host_keys.yml
