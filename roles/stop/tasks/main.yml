---
- name: Stop the clients and HopsFS NameNodes
  tags: [driver]
  block:
    - name: Scale the Auto Scaling groups to zero
      ansible.builtin.import_role:
        name: lambdafs.cluster.aws_scaling
        tasks_from: stop.yml
  rescue: &record
    - name: Record the failure and continue
      ansible.builtin.set_fact:
        __stop_failures: >-
          {{ __stop_failures | default([])
             + [ansible_failed_task.name ~ ': ' ~ ansible_failed_result | lambdafs.cluster._failure_text] }}
- name: Stop the EKS nodes
  tags: [eks, openwhisk]
  block:
    - name: Scale the node groups to zero
      ansible.builtin.import_role: &stop_nodes
        name: lambdafs.cluster.aws_eks
        tasks_from: stop.yml
      vars:
        _aws_eks_defers_waits: true
  rescue:
    - name: Report that the EKS nodes are stopped last
      ansible.builtin.debug:
        msg: The node groups are tried again after the other tiers.
- name: Stop the drivers
  tags: [driver]
  block:
    - name: Stop the driver instances
      ansible.builtin.import_role: &stop
        name: lambdafs.cluster.aws_compute
        tasks_from: power.yml
      vars:
        _aws_compute_state: stopped
        # Includes instances that were detached from their Auto Scaling group
        _aws_compute_components: "{{ 'driver' | lambdafs.cluster._components }}"
  rescue: *record
- name: Stop NDB
  tags: [ndb]
  block:
    - name: Require that the data of every data node survives a stop
      lambdafs.cluster._guard:
        name: data survives a stop
        state: required
        hosts: "{{ __stop_unsure | map(attribute='name') }}"
        action: stop NDB
    - name: List the instances that may still write to NDB
      lambdafs.cluster.aws_deployment_info:
        region: "{{ lambdafs_region }}"
        cluster_name: "{{ lambdafs_cluster_name }}"
        project: "{{ lambdafs_project }}"
        kinds: [instances]
      register: __stop_before_ndb
    - name: Check that NDB can stop without losing a write
      ansible.builtin.assert:
        that: __stop_writers | length == 0
        fail_msg: >-
          No management server runs to end the writes of {{ __stop_writers | join(', ') }}, expected one, or these
          instances to be stopped first: run stop.yml without --tags and --skip-tags
        quiet: true
      vars:
        __stop_writers: "{{ __stop_before_ndb.resources.instances | lambdafs.cluster._unsafe_writers }}"
      when: not ansible_check_mode # the earlier steps have stopped nothing
    - name: Stop the SQL nodes
      ansible.builtin.import_role: *stop
      vars:
        _aws_compute_state: stopped
        _aws_compute_components: [NDB_SQL_VM]
    # The management servers keep running until the data is on disk. An instance of no known tier may be a node of NDB
    - name: Stop data nodes and management servers
      ansible.builtin.import_role: *stop
      vars:
        _aws_compute_state: stopped
        _aws_compute_components: >-
          {{ 'ndb' | lambdafs.cluster._components + (['unknown'] if __stop_tags is superset(__stop_vm_tags) else []) }}
  rescue: *record
- name: Stop ZooKeeper
  tags: [zookeeper]
  block:
    - name: Stop the ZooKeeper instances
      ansible.builtin.import_role: *stop
      vars:
        _aws_compute_state: stopped
        _aws_compute_components: "{{ 'zookeeper' | lambdafs.cluster._components }}"
  rescue: *record
- name: Stop the EKS nodes that would have delayed the other tiers
  tags: [eks, openwhisk]
  block:
    - name: Scale the remaining node groups to zero
      ansible.builtin.import_role: *stop_nodes
  rescue: *record

- name: List the resources that are still billed
  lambdafs.cluster.aws_deployment_info:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_cluster_name }}"
    project: "{{ lambdafs_project }}"
    eks_cluster_name: "{{ lambdafs_eks_cluster_name }}"
    eks_support: true
  register: __stop_found
  tags: [always]
- name: Check that the deployment exists
  lambdafs.cluster._deployment_search:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_cluster_name }}"
    project: "{{ lambdafs_project }}"
    eks_cluster_name: "{{ lambdafs_eks_cluster_name }}"
  when: __stop_found.total == 0
  tags: [always]
- name: Report the remaining costs
  ansible.builtin.debug:
    msg: >-
      {{ __stop_found.resources | lambdafs.cluster._aws_costs(lambdafs_region) | lambdafs.cluster._cost_lines
         + ['start.yml starts the deployment again; teardown.yml removes it.'] }}
  tags: [always]
- name: List the instances in the deployment's security groups
  amazon.aws.ec2_instance_info:
    region: "{{ lambdafs_region }}"
    filters:
      instance.group-id: "{{ __stop_found.resources.security_groups | map(attribute='id') }}"
  register: __stop_members
  when: __stop_found.resources.security_groups | length > 0
  tags: [always]
- name: List the EKS nodes that still run
  amazon.aws.ec2_instance_info:
    region: "{{ lambdafs_region }}"
    filters:
      tag:eks:cluster-name: "{{ __stop_found.resources.eks_clusters | map(attribute='name') }}"
      instance-state-name: [pending, running]
  register: __stop_nodes
  when: __stop_found.resources.eks_clusters | length > 0 and not ansible_check_mode
  tags: [eks, openwhisk]
- name: Check that everything was stopped
  ansible.builtin.assert:
    that: __stop_failures is not defined and __stop_running | length == 0
    fail_msg: |-
      Expected everything to be stopped. Still running and billed: {{ __stop_running | join('; ') or 'no instance' }}.
      Failed steps: {{ __stop_failures | default(['none']) | join('; ') }}.
      Fix the cause, and run:
        {{ 'stop' | lambdafs.cluster._command_of_this_run({}) }} {{ __stop_selection | select | join(' ') }}
    quiet: true
  vars:
    __stop_selection:
      - "{{ '' if 'all' in ansible_run_tags else '--tags ' ~ ansible_run_tags | join(',') }}"
      - "{{ '--skip-tags ' ~ ansible_skip_tags | join(',') if ansible_skip_tags else '' }}"
    __stop_running: >-
      {{ __stop_found.resources.instances
         | lambdafs.cluster._still_running(__stop_members.instances | default([]),
                                           [] if ansible_check_mode else __stop_tags,
                                           {'Cluster': lambdafs_cluster_name, 'Project': lambdafs_project},
                                           __stop_nodes.instances | default([])) }}
  tags: [always]
