---
- name: Generate the TLS key and certificate
  ansible.builtin.include_tasks:
    file: create_certificate.yml
    apply:
      tags: [openwhisk, install]
  when:
    - not ansible_check_mode or __eks_openwhisk_dir is directory
    - not _eks_openwhisk_own_certificate and (__eks_openwhisk_new_tls_key or not __eks_openwhisk_certificate_is_current)

- name: Upload the TLS certificate to IAM
  ansible.builtin.import_tasks: upload_certificate.yml
