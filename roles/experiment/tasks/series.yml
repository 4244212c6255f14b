---
# The preparations and points of one system. Runs on its driver
- name: Record the VMs that have been set up
  ansible.builtin.set_fact:
    __experiment_set_up_ids: "{{ __experiment_member_ids }}"
    __experiment_failed_variants: []

- name: Check HopsFS's cache setting
  ansible.builtin.include_tasks: check_cache.yml
  when: __experiment_platform == 'hopsfs'

- name: Start HopsFS's series with empty caches
  ansible.builtin.include_tasks: restart_hopsfs.yml
  when: __experiment_platform == 'hopsfs'

# They may have cached the directory of an earlier attempt, or run its last variant
- name: Start λFS's series with the deployed build and empty caches
  ansible.builtin.include_role:
    name: lambdafs.cluster.eks_openwhisk
    tasks_from: restart_namenodes.yml
    apply:
      connection: local
      delegate_to: localhost
      become: false
  when: __experiment_platform == 'lambdafs' and lambdafs_eks | bool and not __experiment_changes_release # see grow.yml

- name: Copy the variants' software to the driver and the clients
  ansible.builtin.include_tasks: stage.yml
  when: __experiment_platform == 'lambdafs' and __experiment_uploads | length > 0

- name: Create an empty directory for the experiment
  ansible.builtin.import_tasks: workspace.yml
  vars:
    __experiment_workspace_state: new

- name: Save the list of directories that writing runs use
  ansible.builtin.copy:
    content: "{{ __experiment_namespace.directories | join('\n') }}\n"
    dest: "{{ __experiment_scratch_file }}"
    mode: "0644"
  connection: local
  delegate_to: localhost

- name: Create the directories and files that the benchmarks use
  ansible.builtin.include_tasks: prepare.yml
  loop: "{{ __experiment_part.prepare }}"
  loop_control:
    loop_var: __experiment_run
    label: "{{ __experiment_run.benchmark }}"

- name: Measure each point, largest first
  ansible.builtin.include_tasks: size.yml
  loop: "{{ __experiment_part.sizes }}"
  loop_control:
    loop_var: __experiment_size
    label: "{{ __experiment_size.clients }}"
  vars:
    __lambdafs_scaled_sizes: "{{ {} if __lambdafs_on_aws else __experiment_sizes_wanted }}"
