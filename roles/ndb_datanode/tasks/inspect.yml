---
- name: Gather the host state
  ansible.builtin.import_tasks: inspect_vm.yml

- name: Gather the cluster state
  ansible.builtin.import_tasks: inspect_cluster.yml
