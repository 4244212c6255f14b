---
# Callers import this file as late as possible, because the DNS name of a new load balancer takes minutes to resolve
- name: Check the OpenWhisk API
  block:
    - name: Wait for the OpenWhisk API to respond
      ansible.builtin.uri:
        url: "https://{{ lambdafs_openwhisk_api_host }}/api/v1"
        ca_path: "{{ __eks_openwhisk_ca }}"
        use_proxy: false
      vars:
        ansible_ssh_retries: "{{ __lambdafs_ssh_retries }}"
      register: __eks_openwhisk_api
      connection: "{{ __eks_openwhisk_client_connection }}"
      delegate_to: "{{ eks_openwhisk_client }}"
      retries: "{{ ansible_check_mode | ternary(0, (eks_openwhisk_load_balancer_timeout | int / 5) | round(0, 'ceil') | int) }}"
      delay: 5
      until: ansible_check_mode or __eks_openwhisk_api is succeeded
      check_mode: false
      failed_when: not ansible_check_mode and __eks_openwhisk_api.status != 200
      when: lambdafs_openwhisk_api_host | length > 0
  rescue:
    - name: Diagnose the failure
      ansible.builtin.import_tasks: diagnose.yml
