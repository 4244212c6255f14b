---
# Generates and uploads a new key and certificate. The next run of `main` switches the load balancer to them
- name: Keep the old certificate so that clients trust both
  ansible.builtin.copy:
    src: "{{ __eks_openwhisk_certificate_path }}"
    dest: "{{ __eks_openwhisk_previous_path }}"
    mode: "0644"

- name: Generate a new TLS key and certificate
  ansible.builtin.import_tasks: certificate.yml
  vars:
    __eks_openwhisk_new_tls_key: true
