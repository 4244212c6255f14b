---
- name: List the deployment's AWS resources
  lambdafs.cluster.aws_deployment_info:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_cluster_name }}"
    project: "{{ lambdafs_project }}"
    eks_cluster_name: "{{ lambdafs_eks_cluster_name }}"
    kinds: "{{ __status_kinds }}"
    eks_support: true
  register: __status_listed

- name: List all resource types to confirm that nothing is deployed
  lambdafs.cluster.aws_deployment_info:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_cluster_name }}"
    project: "{{ lambdafs_project }}"
    eks_cluster_name: "{{ lambdafs_eks_cluster_name }}"
  register: __status_rest
  when: __status_listed.total == 0

- name: Report the other deployments if this one does not exist
  lambdafs.cluster._deployment_search:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_cluster_name }}"
    project: "{{ lambdafs_project }}"
    eks_cluster_name: "{{ lambdafs_eks_cluster_name }}"
    required: false
  when: __status_rest.total | default(1) == 0

- name: Read the deadline
  lambdafs.cluster._deadline:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_cluster_name }}"
    project: "{{ lambdafs_project }}"
    operation: report
  register: __status_deadline
  failed_when: false # the page shows the error

- name: Look up AWS prices
  ansible.builtin.import_role:
    name: lambdafs.cluster.aws_prices
  vars:
    aws_prices_instance_types: "{{ __status_types }}"

- name: Print the deployment status
  ansible.builtin.debug:
    msg: "{{ __status_text if __status_result_format == 'yaml' else __status_text.splitlines() }}"

- name: Write the JSON report
  ansible.builtin.include_tasks: write.yml
  vars:
    __status_setting: status_file
    __status_kind: status.json
    __status_path: "{{ status_file | lambdafs.cluster._local_path }}"
    __status_content: "{{ __status_report | to_nice_json(ensure_ascii=false) }}"
  when: status_format == 'json' and not ansible_check_mode

- name: Write the HTML status page
  ansible.builtin.include_tasks: write.yml
  vars:
    __status_setting: status_html
    __status_kind: status.html
    __status_path: "{{ status_html | lambdafs.cluster._local_path }}"
    __status_content: "{{ __status_report | lambdafs.cluster.status_html(now(utc=true, fmt='%Y-%m-%d %H:%M UTC')) }}"
  when: status_html is truthy and not ansible_check_mode

# Last, so that the page is printed anyway: its AWS data is valid even if results from VMs are missing
- name: Check that the inventory matches the deployment's instances
  ansible.builtin.assert:
    that: __status_problems | length == 0
    fail_msg: "{{ __status_problems | join('\n') }}"
    quiet: true
