---
# Runs on the control node
- name: Read the expiry date of the OpenWhisk certificate
  community.crypto.x509_certificate_info:
    path: "{{ __eks_openwhisk_certificate_path }}"
  register: _eks_openwhisk_certificate_info
  when: __eks_openwhisk_certificate_path is file
