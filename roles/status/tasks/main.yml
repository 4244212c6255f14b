---
- name: Query AWS
  ansible.builtin.import_tasks: aws.yml
  when: __lambdafs_on_aws

- name: Build the status report
  ansible.builtin.set_fact:
    __status_plan: "{{ __status_findings | lambdafs.cluster._status_plan(groups, hostvars) }}"

- name: Print the deployment status
  ansible.builtin.debug:
    msg: "{{ __status_text if __status_result_format == 'yaml' else __status_text.splitlines() }}"

- name: Write the JSON report
  ansible.builtin.include_tasks: write.yml
  vars:
    __status_setting: status_file
    __status_kind: status.json
    __status_path: "{{ status_file | lambdafs.cluster._local_path }}"
    __status_content: "{{ _status_report | to_nice_json(ensure_ascii=false) }}"
  when: status_format == 'json' and not ansible_check_mode

- name: Write the HTML status page
  ansible.builtin.include_tasks: write.yml
  vars:
    __status_setting: status_html
    __status_kind: status.html
    __status_path: "{{ status_html | lambdafs.cluster._local_path }}"
    __status_content: "{{ _status_report | lambdafs.cluster._status_html(now(utc=true, fmt='%Y-%m-%d %H:%M UTC')) }}"
  when: status_html is truthy and not ansible_check_mode

# Last, so that the page is printed anyway: its AWS data is valid even if results from VMs are missing
- name: Check that the inventory matches the deployment's instances
  ansible.builtin.assert:
    that: __status_plan.inventory_problems | length == 0
    fail_msg: "{{ __status_plan.inventory_problems | join('\n') }}"
    quiet: true
