---
- name: Collect from the deployment's Kubernetes cluster
  connection: local
  block:
    - name: Recreate a missing kubeconfig
      ansible.builtin.include_role:
        name: lambdafs.cluster.aws_eks
        tasks_from: recreate_kubeconfig.yml
      when: __lambdafs_on_aws and __lambdafs_kubeconfig is not file

    - name: Identify the Kubernetes cluster
      ansible.builtin.import_role:
        name: lambdafs.cluster.eks_openwhisk
        tasks_from: identify.yml

    - name: Collect Kubernetes' objects, events and logs
      lambdafs.cluster._openwhisk_diagnostics_info:
        kubeconfig: "{{ __lambdafs_kubeconfig }}"
        namespace: "{{ lambdafs_openwhisk_namespace }}"
        release: "{{ lambdafs_openwhisk_release }}"
        max_bytes: "{{ __support_bundle_share }}"
        timeout: "{{ __support_bundle_seconds }}"
      register: __support_bundle_found
      failed_when: false # the bundle lists it
      no_log: true
  rescue:
    - name: Record why nothing was collected from Kubernetes
      ansible.builtin.set_fact:
        __support_bundle_found:
          problem: "{{ ansible_failed_result | lambdafs.cluster._failure_text }}"
