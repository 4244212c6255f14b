---
- name: Check the identity of the deployment
  ansible.builtin.import_role:
    name: lambdafs.cluster.state
    tasks_from: identity.yml

- name: Find the AWS resources with the deployment's tags
  lambdafs.cluster.aws_deployment_teardown:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_cluster_name }}"
    project: "{{ lambdafs_project }}"
    eks_cluster_name: "{{ lambdafs_eks_cluster_name }}"
  check_mode: true
  diff: false
  changed_when: false # a plan changes nothing
  register: __teardown_found

- name: List the deployment's EC2 instances
  lambdafs.cluster.aws_deployment_info:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_cluster_name }}"
    project: "{{ lambdafs_project }}"
    kinds: [instances]
  register: __teardown_listed_vms

- name: Find the data on the instances that is not the deployment's
  ansible.builtin.import_tasks: inspect_instances.yml

- name: Print the resources to be deleted
  ansible.builtin.debug:
    msg: "{{ __teardown_plan.overview | join('\n') if __teardown_result_format == 'yaml' else __teardown_plan.overview }}"

- name: Report the other deployments if this one does not exist
  lambdafs.cluster._deployment_search:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_cluster_name }}"
    project: "{{ lambdafs_project }}"
    eks_cluster_name: "{{ lambdafs_eks_cluster_name }}"
    required: false
  when: __teardown_found.plan | length == 0

- name: Require the confirmation
  ansible.builtin.import_tasks: confirm.yml
  vars:
    __teardown_listed: the {{ __teardown_found.plan | length - __teardown_found.kept | length }} resources listed above

# destroy.yml is included, not imported, so that --start-at-task cannot bypass its guard
- name: Remove the deployment
  ansible.builtin.include_tasks: destroy.yml
