---
# The request trusts only the new certificate. The client's usual CA file has both, and so would accept the old one
- name: Wait until the API serves the new certificate
  when: not ansible_check_mode
  connection: "{{ __eks_openwhisk_client_connection }}"
  delegate_to: "{{ eks_openwhisk_client }}"
  block:
    - name: Create a temporary file for the new certificate
      ansible.builtin.tempfile:
        suffix: .crt
      register: __eks_openwhisk_new_ca
      changed_when: false # deleted at the end of this block

    - name: Copy the new certificate to the temporary file
      ansible.builtin.copy:
        content: "{{ __eks_openwhisk_chain }}"
        dest: "{{ __eks_openwhisk_new_ca.path }}"
        mode: "0600"
      diff: false
      changed_when: false # deleted at the end of this block

    - name: Wait for the OpenWhisk API to serve the new certificate
      ansible.builtin.uri:
        url: "https://{{ lambdafs_openwhisk_api_host }}/api/v1"
        ca_path: "{{ __eks_openwhisk_new_ca.path }}"
        use_proxy: false
      vars:
        ansible_ssh_retries: "{{ __lambdafs_ssh_retries }}"
      register: __eks_openwhisk_served
      retries: "{{ (eks_openwhisk_load_balancer_timeout | int / 5) | round(0, 'ceil') | int }}"
      delay: 5
      until: __eks_openwhisk_served is succeeded
  always:
    - name: Delete the temporary certificate file
      ansible.builtin.file:
        path: "{{ __eks_openwhisk_new_ca.path }}"
        state: absent
      changed_when: false # created by this block
      when: __eks_openwhisk_new_ca.path is defined

- name: Delete the old certificates from IAM
  lambdafs.cluster._iam_server_certificate:
    region: "{{ lambdafs_region }}"
    path: "{{ __lambdafs_iam_path }}"
    prefix: "{{ __eks_openwhisk_iam_prefix }}"
    certificate_file: "{{ __eks_openwhisk_certificate_path }}"
    key_file: "{{ __eks_openwhisk_key_path }}"
    purge: true
    purge_timeout: 60
  when: __eks_openwhisk_has_old_certificates
