---
- name: Locate Hadoop and Java
  ansible.builtin.import_role:
    name: lambdafs.cluster.driver_vm
    tasks_from: inspect.yml

- name: Inspect the NameNode service
  ansible.builtin.import_tasks: inspect_unit.yml
