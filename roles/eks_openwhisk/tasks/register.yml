---
# Runs on the control node, after list_deployments.yml; the API is called from eks_openwhisk_client
- name: Prepare the NameNode jar and the clients
  ansible.builtin.import_tasks: prepare_actions.yml

- name: Apply the NameNodes' jar, limits and JVM options
  ansible.builtin.import_tasks: update_actions.yml

- name: Record the NameNode jar
  ansible.builtin.import_tasks: record_jar.yml

- name: Stop the NameNodes that have an old jar, image or configuration
  ansible.builtin.import_tasks: stop_namenodes.yml
