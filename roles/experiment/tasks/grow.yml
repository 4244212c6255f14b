---
- name: Save the original sizes of the Auto Scaling groups
  ansible.builtin.copy:
    content: "{{ __experiment_groups | to_nice_json }}\n"
    dest: "{{ __experiment_groups_file }}"
    mode: "0644"

- name: Record that the experiment has started
  ansible.builtin.import_role:
    name: lambdafs.cluster.state
    tasks_from: operation.yml
  vars:
    _state_started:
      experiment: [groups, settings]
    _state_note:
      experiment_file: "{{ experiment_file | lambdafs.cluster._or_empty }}"
      groups: "{{ __experiment_groups | to_json }}"
      directory: "{{ __experiment.plan.workspaces.lambdafs.path | dirname }}"

# After an interruption or an earlier series, the inventory may lack VMs that are starting, or have lost ones
- name: Add the VMs of the series, or none of them
  block:
    - name: Scale the groups for the largest point
      ansible.builtin.include_tasks: scale.yml
      vars:
        __experiment_size: "{{ __experiment_part.sizes[0] }}"
        __experiment_sizes: "{{ __experiment_sizes_wanted if __experiment_part.sizes else __experiment_groups }}"
      when: __experiment_sizes != __experiment_groups or _experiment_interrupted or __experiment_has_begun is defined
  rescue:
    - name: Save why the VMs cannot be added
      ansible.builtin.set_fact:
        __experiment_obstacle: "{{ ansible_failed_result | lambdafs.cluster._failure_text }}"
    - name: Restore the Auto Scaling groups and OpenWhisk
      ansible.builtin.import_tasks: restore.yml
    - name: Report that the series lacks its VMs
      ansible.builtin.fail:
        msg: >-
          The series of {{ _experiment_system }} could not get its VMs: {{ __experiment_obstacle }}. The groups have their former
          sizes again, and the same command resumes the experiment

- name: Announce the metadata cache before it is turned on
  when: _experiment_system == 'hopsfs_cache' or _experiment_system == 'lambdafs' and lambdafs_eks | bool
  block:
    - name: Record the deployment for the callback that turns the cache off after an interruption
      ansible.builtin.set_fact: # noqa: var-naming[no-role-prefix]
        __lambdafs_cached_deployment:
          lambdafs_cluster_name: "{{ lambdafs_cluster_name }}"
          lambdafs_state_dir: "{{ __lambdafs_state_dir }}"
    - name: Record that the cache is on
      ansible.builtin.include_role:
        name: lambdafs.cluster.state
        tasks_from: operation.yml
      vars:
        _state_started:
          experiment: ["{{ __experiment_platform }}_cache"]

- name: Find the OpenWhisk API for λFS's clients
  ansible.builtin.include_role:
    name: lambdafs.cluster.eks_openwhisk
    tasks_from: find.yml
  when: _experiment_system == 'lambdafs' and lambdafs_eks | bool

# The driver's facts have a value of the axis, which OpenWhisk may reject until its release is upgraded for that point
- name: Start λFS's series with the deployment's own release and empty caches
  ansible.builtin.include_tasks: restore_openwhisk.yml
  when: _experiment_system == 'lambdafs' and lambdafs_eks | bool and __experiment_changes_release

- name: Record that a series has begun
  ansible.builtin.set_fact:
    __experiment_has_begun: true

- name: Record that OpenWhisk's release has to be restored
  ansible.builtin.copy:
    content: "{{ __experiment.definition.name }}\n"
    dest: "{{ __experiment_release_marker }}"
    mode: "0644"
  when: __experiment_changes_release
