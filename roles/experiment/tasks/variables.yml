---
# The variables become facts of λFS's driver only, so the control node can restore the deployment from its own
- name: Set the variables of this point
  ansible.builtin.set_fact:
    "{{ item }}": "{{ __experiment_size.variables[item] }}" # noqa: var-naming[no-jinja]
  loop: "{{ __experiment_size.variables | list }}"

- name: Select the deployments that share the room for NameNodes
  ansible.builtin.set_fact: # noqa: var-naming[no-role-prefix]
    _eks_openwhisk_mixed_load: "{{ __experiment_size.load.is_mixed }}"
    _eks_openwhisk_used_deployments: "{{ __experiment_size.load.deployments }}"
    _eks_openwhisk_write_only_deployments: "{{ __experiment_size.load.write_only | default(lambdafs_write_only_deployments) }}"

- name: Check that no extra variable overrides them
  ansible.builtin.assert:
    that: lookup('ansible.builtin.vars', item) == __experiment_size.variables[item]
    fail_msg: >-
      {{ item }} is passed with -e, expected the experiment to control it: move your value to group_vars
    quiet: true
  loop: "{{ __experiment_size.variables | list }}"

- name: Check that OpenWhisk accepts them and that the NameNodes fit on the invoker nodes
  ansible.builtin.include_role:
    name: lambdafs.cluster.eks_openwhisk
    tasks_from: preflight.yml
    apply:
      connection: local
      delegate_to: localhost
      become: false
  vars:
    eks_openwhisk_image_check: false
