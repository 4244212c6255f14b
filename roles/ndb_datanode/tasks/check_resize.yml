---
# Runs before the instance is stopped to change its type
- name: Check that the data survives a stop
  ansible.builtin.import_tasks: check_stop.yml

- name: Record that the data node can be resized
  lambdafs.cluster._guard:
    name: data node can be resized
    state: passed
