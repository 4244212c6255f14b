---
- name: Run the EKS preflight checks if they have not run yet
  ansible.builtin.include_tasks:
    file: preflight.yml
    apply:
      tags: [preflight, configure, health]
  when: __aws_eks_found is not defined
  tags: [preflight, configure, health]

- name: Wait for the EKS cluster
  ansible.builtin.import_tasks: wait.yml
  tags: [configure, health]

- name: Write the kubeconfig
  ansible.builtin.import_tasks: kubeconfig.yml
  when: __aws_eks_live | length > 0
  tags: [configure]

- name: Allow traffic between EKS nodes and VMs
  ansible.builtin.import_tasks: security_groups.yml
  when: __aws_eks_node_group | length > 0
  tags: [configure]

- name: Set up IAM roles for service accounts
  ansible.builtin.import_tasks: identities.yml
  when: __aws_eks_live | length > 0
  tags: [configure]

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
  ansible.builtin.import_tasks: storage_class.yml
  when: __aws_eks_live | length > 0
  tags: [configure]

- name: Test volume provisioning after storage changes
  ansible.builtin.include_tasks:
    file: volume_check.yml
    apply:
      tags: [configure]
  when:
    - not ansible_check_mode
    - __aws_eks_storage_class is changed or __aws_eks_created_addons is changed or __aws_eks_created_roles is changed
  tags: [configure]
