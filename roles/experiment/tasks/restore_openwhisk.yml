---
# Runs on the control node, whose variables are the deployment's own
- name: Restore OpenWhisk's release
  ansible.builtin.include_role:
    name: lambdafs.cluster.eks_openwhisk
  when: __experiment_release_marker is file or __experiment_ran_elsewhere | default(false)

- name: Restart the NameNodes with the deployment's own configuration
  ansible.builtin.include_role:
    name: lambdafs.cluster.eks_openwhisk
    tasks_from: restart_namenodes.yml

- name: Record that OpenWhisk's release is restored
  ansible.builtin.file:
    path: "{{ __experiment_release_marker }}"
    state: absent
