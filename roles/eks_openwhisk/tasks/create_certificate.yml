---
- name: Generate the TLS private key
  community.crypto.openssl_privatekey:
    path: "{{ __eks_openwhisk_key_path }}"
    type: RSA
    size: 4096
    mode: "0600"
    force: "{{ __eks_openwhisk_new_tls_key }}"
  register: __eks_openwhisk_tls_key
  no_log: true

# OpenSSL tries only one certificate per subject. Clients trust two during a rotation, so their subjects must differ
- name: Generate the certificate signing request
  community.crypto.openssl_csr_pipe:
    privatekey_path: "{{ __eks_openwhisk_key_path }}"
    common_name: "{{ __eks_openwhisk_service }}"
    organizational_unit_name: >-
      {{ __eks_openwhisk_tls_key.fingerprint.sha256 | replace(':', '') if __eks_openwhisk_previous_path is file else omit }}
    subject_alt_name: "{{ __eks_openwhisk_names | lambdafs.cluster._alternative_names }}"
    basic_constraints: ["CA:TRUE", "pathlen:0"]
    basic_constraints_critical: true
    key_usage: [digitalSignature, keyEncipherment, keyCertSign]
    key_usage_critical: true
    extended_key_usage: [serverAuth]
  register: __eks_openwhisk_request
  changed_when: false # only the certificate is kept
  when: not (ansible_check_mode and __eks_openwhisk_tls_key is changed)

- name: Generate the self-signed TLS certificate
  community.crypto.x509_certificate:
    path: "{{ __eks_openwhisk_certificate_path }}"
    privatekey_path: "{{ __eks_openwhisk_key_path }}"
    csr_content: "{{ __eks_openwhisk_request.csr }}"
    provider: selfsigned
    selfsigned_not_after: "+{{ eks_openwhisk_tls_days }}d"
    mode: "0644"
  when: not (ansible_check_mode and __eks_openwhisk_tls_key is changed)
