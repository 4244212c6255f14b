---
- name: Run the EKS preflight checks if they have not run yet
  ansible.builtin.include_tasks:
    file: preflight.yml
    apply:
      tags: [preflight, configure, health]
  when: __aws_eks_found is not defined
  tags: [preflight, configure, health]

- name: Wait for the EKS cluster
  tags: [configure, health]
  block:
    - name: Wait until the EKS cluster is active
      lambdafs.cluster.eks_cluster_info:
        region: "{{ lambdafs_region }}"
        names: ["{{ lambdafs_eks_cluster_name }}"]
      register: __aws_eks_state
      until: >-
        __aws_eks_state.clusters | length == 0
        or __aws_eks_state.clusters[0].status not in __aws_eks_in_progress or ansible_check_mode
      retries: "{{ __aws_eks_retries }}"
      delay: 5
      when: __aws_eks_was_active | length == 0

    - name: Check that the EKS cluster became active
      ansible.builtin.assert:
        that: __aws_eks_live.status | default('absent') == 'ACTIVE'
        fail_msg: >-
          Found EKS cluster {{ lambdafs_eks_cluster_name }} {{ __aws_eks_live.status | default('absent') }}
          ({{ __aws_eks_live.health.issues | default([]) | map(attribute='message') | join('; ') or 'no reason given' }}),
          expected ACTIVE: fix the cause and run site.yml, which creates a missing cluster and replaces a failed one.
        quiet: true
      when: not ansible_check_mode

- name: Write the kubeconfig and its token helper
  lambdafs.cluster.vm_files:
    files:
      - path: "{{ lambdafs_kubeconfig | dirname }}"
        state: directory
        mode: "0700"
      - path: "{{ __aws_eks_token_helper }}"
        content: "{{ lookup('ansible.builtin.template', 'eks_token.sh.j2') }}"
        mode: "0700"
      - path: "{{ lambdafs_kubeconfig }}"
        content: "{{ lookup('ansible.builtin.template', 'kubeconfig.yml.j2') }}"
        mode: "0600"
  when: __aws_eks_live | length > 0
  tags: [configure]

- name: Allow traffic between EKS nodes and VMs
  when: __aws_eks_node_group | length > 0
  tags: [configure]
  block:
    - name: Read the security groups of the VMs and EKS nodes
      amazon.aws.ec2_security_group_info:
        region: "{{ lambdafs_region }}"
        filters:
          group-id: ["{{ __aws_eks_plan.vm_group }}", "{{ __aws_eks_node_group }}"]
      register: __aws_eks_groups_read

    - name: Add security group rules between EKS nodes and VMs
      amazon.aws.ec2_security_group:
        region: "{{ lambdafs_region }}"
        group_id: "{{ item.group_id }}"
        name: "{{ item.group_name }}"
        description: "{{ item.description }}"
        vpc_id: "{{ item.vpc_id }}"
        rules: ["{{ item.rule }}"]
        purge_rules: false
        purge_rules_egress: false
        purge_tags: false
      loop: >-
        {{ __aws_eks_groups_read.security_groups
           | lambdafs.cluster._eks_ingress_plan(__aws_eks_plan.vm_group, __aws_eks_node_group) }}
      loop_control:
        label: "{{ item.group_name }}"

- name: Set up IAM roles for service accounts
  when: __aws_eks_live | length > 0
  tags: [configure]
  block:
    - name: Create the IAM OIDC provider of the EKS cluster
      lambdafs.cluster.iam_oidc_provider:
        region: "{{ lambdafs_region }}"
        url: "{{ __aws_eks_issuer }}"
        tags: "{{ __lambdafs_tags | combine({'Region': lambdafs_region}) }}"
        purge_tags: false
      register: __aws_eks_provider

    - name: Create the IAM role for the EBS CSI driver's service account
      ansible.builtin.include_tasks: roles.yml
      when: __aws_eks_pending_roles | length > 0
      vars:
        __aws_eks_wanted_roles: ["{{ __aws_eks_roles.driver }}"]

- name: Create the add-ons and node groups
  ansible.builtin.import_tasks: nodes.yml
  tags: [configure]

- name: Grant the administrators access to the EKS cluster
  ansible.builtin.import_tasks: access.yml
  tags: [configure]

- name: Wait for nodes and add-ons
  ansible.builtin.include_tasks:
    file: health.yml
    apply:
      tags: [configure, health]
  when: __aws_eks_live | length > 0 and not __aws_eks_ready
  tags: [configure, health]

- name: Create the default StorageClass
  when: __aws_eks_live | length > 0
  tags: [configure]
  block:
    - name: List the StorageClasses
      kubernetes.core.k8s_info:
        kubeconfig: "{{ lambdafs_kubeconfig }}"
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
        kubeconfig: "{{ lambdafs_kubeconfig }}"
        definition: "{{ __aws_eks_class }}"
      register: __aws_eks_storage_class
      when: not __aws_eks_class_plan.is_current

    - name: Unset the default annotation on other StorageClasses
      kubernetes.core.k8s:
        kubeconfig: "{{ lambdafs_kubeconfig }}"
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
