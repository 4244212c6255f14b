---
- name: Read the state of the EKS cluster
  lambdafs.cluster.eks_cluster_info:
    region: "{{ lambdafs_region }}"
    names: ["{{ lambdafs_eks_cluster_name }}"]
  register: __aws_eks_state
  when: __aws_eks_was_active | length == 0

- name: Verify the EKS cluster
  when: __aws_eks_live | length > 0 or not ansible_check_mode
  block:
    - name: Check that the EKS cluster is active
      ansible.builtin.assert:
        that: __aws_eks_live.status | default('absent') == 'ACTIVE'
        fail_msg: >-
          Found EKS cluster {{ lambdafs_eks_cluster_name }} {{ __aws_eks_live.status | default('absent') }}, expected ACTIVE:
          run site.yml.
        quiet: true

    - name: List the Kubernetes nodes
      kubernetes.core.k8s_info:
        kubeconfig: "{{ __lambdafs_kubeconfig }}"
        kind: Node
      register: __aws_eks_nodes
      when: __aws_eks_is_settled or ansible_check_mode

    - name: Check the nodes and add-ons unless they are ready and unchanged
      ansible.builtin.include_tasks: health.yml
      when: not __aws_eks_is_settled or __aws_eks_node_problems | length > 0

    - name: Check the node group sizes if they have not been checked yet
      ansible.builtin.include_tasks: check_sizes.yml
      when: __aws_eks_created_groups is not defined

    - name: Read the service account of the EBS CSI driver
      kubernetes.core.k8s_info:
        kubeconfig: "{{ __lambdafs_kubeconfig }}"
        kind: ServiceAccount
        namespace: kube-system
        name: "{{ __aws_eks_driver_account }}"
      register: __aws_eks_account

    # In check mode, the wait above accepts any nodes
    - name: Check that the nodes are ready and the EBS CSI driver has its IAM role
      ansible.builtin.assert:
        that: __aws_eks_problems | length == 0
        fail_msg: "{{ __aws_eks_problems | join('\n') }}"
        quiet: true
      vars:
        __aws_eks_problems: >-
          {{ (__aws_eks_node_problems if ansible_check_mode else [])
             + __aws_eks_account.resources | lambdafs.cluster._eks_role_binding_problems(
                 __aws_eks_driver_account, __lambdafs_iam_path, __aws_eks_roles.driver.name) }}

    - name: Test volume provisioning if it has not been tested yet
      ansible.builtin.include_tasks: volume_check.yml
      when: not ansible_check_mode and __aws_eks_volume_check is not defined
