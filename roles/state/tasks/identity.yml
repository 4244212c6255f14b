---
- name: Check that the state directory belongs to this deployment
  lambdafs.cluster._deployment_identity:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_cluster_name }}"
    project: "{{ lambdafs_project }}"
    directory: "{{ lambdafs_state_dir }}"
    earlier: "{{ __lambdafs_identity | default({}) }}"
  register: __state_identity

# Unlike a registered result, a fact survives a later import that is skipped
- name: Store the identity of the deployment
  ansible.builtin.set_fact:
    __lambdafs_identity: "{{ __state_identity }}"
  when: __state_identity.is_first

- name: Print the account and region
  ansible.builtin.debug:
    msg: "Using {{ __lambdafs_identity.text }}"
  when: __state_identity.is_first
