---
- name: Upload the OpenWhisk certificate to IAM
  lambdafs.cluster._iam_server_certificate:
    region: "{{ lambdafs_region }}"
    path: "{{ __lambdafs_iam_path }}"
    prefix: "{{ __eks_openwhisk_iam_prefix }}"
    certificate_file: "{{ __eks_openwhisk_certificate_path }}"
    chain_file: "{{ __eks_openwhisk_tls_chain_file or omit }}"
    key_file: "{{ __eks_openwhisk_key_path }}"
    tags: "{{ __lambdafs_tags }}"
  register: __eks_openwhisk_iam
  when:
    - eks_openwhisk_iam_certificate | bool
    - eks_openwhisk_ingress_type == 'LoadBalancer'
    - __eks_openwhisk_certificate_path is file
