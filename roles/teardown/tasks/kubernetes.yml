---
- name: Remove OpenWhisk
  block:
    # Any other kubeconfig would remove the release from another cluster
    - name: Check that the kubeconfig belongs to this deployment
      ansible.builtin.assert:
        that: __lambdafs_kubeconfig_problems | length == 0
        fail_msg: "{{ __lambdafs_kubeconfig_problems | join('\n') }}"
        quiet: true

    - name: Remove the OpenWhisk release, its claims and its volumes
      ansible.builtin.include_role:
        name: lambdafs.cluster.eks_openwhisk
        tasks_from: remove.yml
  rescue:
    - name: Report why OpenWhisk could not be removed through Kubernetes
      ansible.builtin.debug:
        msg: >-
          {{ ansible_failed_task.name }}: {{ ansible_failed_result | lambdafs.cluster._failure_text }}. Load balancers and volumes
          with the cluster's tags will be deleted through the AWS API instead
