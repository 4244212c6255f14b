---
- name: Require that the teardown was confirmed
  lambdafs.cluster._guard:
    name: teardown is confirmed
    state: required
    hosts: ["{{ inventory_hostname }}"]
    action: remove the deployment

- name: Delete the load balancers and volumes that Kubernetes created
  ansible.builtin.include_tasks: kubernetes.yml
  when: __teardown_plan.has_eks and not ansible_check_mode

- name: Delete the AWS resources and verify the result
  block:
    - name: Delete the AWS resources in dependency order
      lambdafs.cluster.aws_deployment_teardown:
        region: "{{ lambdafs_region }}"
        cluster_name: "{{ lambdafs_cluster_name }}"
        project: "{{ lambdafs_project }}"
        eks_cluster_name: "{{ lambdafs_eks_cluster_name }}"
        stages: "{{ item | map(attribute='name') }}"
        wait_timeout: "{{ teardown_wait_timeout }}"
        release_timeout: "{{ teardown_release_timeout }}"
      loop: "{{ __teardown_plan.batches }}"
      loop_control:
        label: "{{ item | map(attribute='text') | join(', ') }}"
      register: __teardown_removal
  always:
    - name: List the remaining resources with the deployment's tags
      lambdafs.cluster.aws_deployment_info:
        region: "{{ lambdafs_region }}"
        cluster_name: "{{ lambdafs_cluster_name }}"
        project: "{{ lambdafs_project }}"
        eks_cluster_name: "{{ lambdafs_eks_cluster_name }}"
      register: __teardown_remaining
      # The listing is repeated, because a deleted resource can reappear in it for some seconds
      until: __teardown_remaining.total | default(0) == 0 or __teardown_removal is failed or __teardown_remaining.attempts > 20
      retries: 21
      delay: 3
      when: not ansible_check_mode

    # The state machine is deleted after the instances, so that the deadline still stops them if the teardown is interrupted
    - name: Delete the state machine of the deadline
      lambdafs.cluster._deadline:
        region: "{{ lambdafs_region }}"
        cluster_name: "{{ lambdafs_cluster_name }}"
        project: "{{ lambdafs_project }}"
        operation: remove
      register: __teardown_deadline
      # A failure is ignored if there is no deadline, because the operator then needs no access to Step Functions
      failed_when: __teardown_deadline is failed and __teardown_plan.has_deadline
      when: ansible_check_mode or not __teardown_has_instances

    - name: Check that no resources remain
      ansible.builtin.assert:
        that: __teardown_remaining.total == 0
        fail_msg: >-
          {{ __teardown_remaining.total }} resources of {{ __teardown_location }} are left, expected none:
          {{ __teardown_remaining_ids }}. Remove whatever still uses them and run teardown.yml again.
          {{ __teardown_reasons }}
        success_msg: "No resources have the tags of {{ __teardown_location }} any more"
      when: not ansible_check_mode

- name: Delete the shared deployment state
  ansible.builtin.include_role:
    name: lambdafs.cluster.state
    tasks_from: forget.yml
  when: lambdafs_state_store != 'folder'

- name: Delete the state on the control node
  ansible.builtin.import_tasks: state_files.yml
