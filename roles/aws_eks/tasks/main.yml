---
- name: Provision the EKS cluster
  when: lambdafs_eks | bool
  block:
    - name: Run the EKS preflight checks
      ansible.builtin.import_tasks: preflight.yml
      tags: [preflight, configure]

    - name: Create the EKS cluster
      tags: [configure]
      block:
        - name: Check that the network of the EKS cluster exists
          ansible.builtin.assert:
            that: __aws_eks_placeholder_id not in __aws_eks_plan.control_subnets + [__aws_eks_plan.vm_group]
            fail_msg: >-
              Found no security group or not all subnets of {{ lambdafs_cluster_name }} for the EKS cluster, expected its
              network: run site.yml, or only site.yml --tags network, first.
            quiet: true
          when: not ansible_check_mode

        # First, because the operator's policy allows other changes only to roles that have it
        - name: Set the permissions boundary of existing roles that have none
          amazon.aws.iam_role:
            region: "{{ lambdafs_region }}"
            name: "{{ item.name }}"
            assume_role_policy_document: "{{ item.trust }}"
            boundary: "{{ __aws_eks_found_roles.boundary_arn }}"
            create_instance_profile: false
            delete_instance_profile: false # the module prints a deprecation warning if this is not set
          loop: "{{ __aws_eks_unbounded_roles }}"
          loop_control:
            label: "{{ item.name }}"

        - name: Create the IAM roles of the control plane and the nodes
          ansible.builtin.include_tasks: roles.yml
          when: __aws_eks_pending_roles | length > 0
          vars:
            __aws_eks_wanted_roles: ["{{ __aws_eks_roles.cluster }}", "{{ __aws_eks_roles.node }}"]

        - name: Create or update the EKS cluster without waiting
          lambdafs.cluster.eks_cluster:
            region: "{{ lambdafs_region }}"
            name: "{{ lambdafs_eks_cluster_name }}"
            version: "{{ __aws_eks_plan.version or omit }}"
            role_arn: "{{ __aws_eks_arns[__aws_eks_roles.cluster.name] | default(__aws_eks_placeholder_id) }}"
            subnets: "{{ __aws_eks_plan.control_subnets }}"
            security_groups: ["{{ __aws_eks_plan.vm_group }}"]
            endpoint_public_access: "{{ lambdafs_eks_endpoint_public }}"
            endpoint_private_access: "{{ lambdafs_eks_endpoint_private }}"
            public_access_cidrs: "{{ __lambdafs_eks_endpoint_cidrs if lambdafs_eks_endpoint_public | bool else omit }}"
            logging: "{{ __lambdafs_eks_logging }}"
            replace_failed: "{{ __aws_eks_owner }}"
            authentication_mode: "{{ lambdafs_eks_authentication_mode }}"
            tags: "{{ __lambdafs_tags }}"
            purge_tags: false
            wait: false
            wait_timeout: "{{ lambdafs_eks_timeout }}"
          register: _aws_eks_requested
