---
# The IP address of a load balancer or node is known only after the release is installed
- name: Add the address of the API to the TLS certificate
  ansible.builtin.import_tasks: create_certificate.yml

- name: Inspect the cluster
  ansible.builtin.import_tasks: inspect_cluster.yml

- name: Update the TLS Secret
  ansible.builtin.import_tasks: prepare.yml

- name: Apply the certificate to nginx
  ansible.builtin.import_tasks: restart_nginx.yml
