---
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
      when: not ansible_check_mode

    - name: Check that no resources remain
      ansible.builtin.assert:
        that: __teardown_remaining.total == 0
        fail_msg: >-
          {{ __teardown_remaining.total }} resources of {{ __teardown_location }} are left, expected none:
          {{ __teardown_remaining_ids }}. Remove whatever still uses them and run teardown.yml again.
          {{ __teardown_reasons }}
        success_msg: "No resources have the tags of {{ __teardown_location }} any more"
      when: not ansible_check_mode
