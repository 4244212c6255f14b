---
# Alias of a released entry point
- name: Run the role iam_policy
  ansible.builtin.import_role:
    name: lambdafs.cluster.iam_policy
