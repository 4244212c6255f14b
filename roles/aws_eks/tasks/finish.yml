---
- name: Run the EKS preflight checks if they have not run yet
  ansible.builtin.include_tasks:
    file: preflight.yml
    apply:
      tags: [preflight, configure, health]
  when: __aws_eks_found is not defined
  tags: [preflight, configure, health]

- name: Wait for the EKS cluster, and connect it to the VMs and to IAM
  ansible.builtin.import_tasks: connect.yml

- name: Write the kubeconfig
  ansible.builtin.import_tasks: kubeconfig.yml
  when: __aws_eks_live | length > 0
  tags: [configure]

- name: Create the node groups
  ansible.builtin.import_tasks: nodes.yml
  tags: [configure]

- name: Grant the administrators access to the EKS cluster
  ansible.builtin.import_tasks: access.yml
  tags: [configure]

# Without nodes, CoreDNS and the EBS CSI driver would start as DEGRADED
- name: Wait for the node groups before the add-ons are applied
  lambdafs.cluster._eks_wait:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_eks_cluster_name }}"
    nodegroups: "{{ __aws_eks_groups | map(attribute='name') }}"
    timeout: "{{ lambdafs_eks_timeout }}"
  when: not ansible_check_mode and not __aws_eks_groups_ready
  tags: [configure]

- name: Create the add-ons
  ansible.builtin.import_tasks: addons.yml
  tags: [configure]

- name: Wait for nodes and add-ons
  ansible.builtin.include_tasks:
    file: health.yml
    apply:
      tags: [configure, health]
  # After a resize, a node group is active before its nodes have joined
  when: __aws_eks_live | length > 0 and (not __aws_eks_ready or __aws_eks_created_groups is changed)
  tags: [configure, health]

- name: Create the default StorageClass
  when: __aws_eks_live | length > 0
  tags: [configure]
  block:
    - name: List the StorageClasses
      kubernetes.core.k8s_info:
        kubeconfig: "{{ __lambdafs_kubeconfig }}"
        api_version: storage.k8s.io/v1
        kind: StorageClass
      register: __aws_eks_classes

    - name: End the role if the storage is up to date
      ansible.builtin.meta: end_role
      when:
        - __aws_eks_class_plan.is_current and __aws_eks_class_plan.others | length == 0
        - not __aws_eks_driver_changed

    - name: Create the default StorageClass
      kubernetes.core.k8s:
        kubeconfig: "{{ __lambdafs_kubeconfig }}"
        definition: "{{ __aws_eks_class }}"
      register: __aws_eks_storage_class
      when: not __aws_eks_class_plan.is_current

    - name: Unset the default annotation on other StorageClasses
      kubernetes.core.k8s:
        kubeconfig: "{{ __lambdafs_kubeconfig }}"
        state: patched
        api_version: storage.k8s.io/v1
        kind: StorageClass
        name: "{{ item }}"
        definition:
          metadata:
            annotations:
              storageclass.kubernetes.io/is-default-class: "false"
      loop: "{{ __aws_eks_class_plan.others }}"

- name: Test volume provisioning after storage changes
  ansible.builtin.include_tasks:
    file: volume_check.yml
    apply:
      tags: [configure]
  when:
    - not ansible_check_mode
    - __aws_eks_storage_class is changed or __aws_eks_driver_changed
  tags: [configure]
