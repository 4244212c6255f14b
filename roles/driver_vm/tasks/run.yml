---
# The phases after preflight and install
- name: Inspect the installed software
  ansible.builtin.import_tasks: inspect.yml
  tags: [driver, configure, service, health]

- name: Prepare the deployment's SSH key pair
  ansible.builtin.import_tasks: key.yml
  tags: [driver, configure]

- name: Check a fully installed driver for configuration drift
  ansible.builtin.import_tasks: inspect_files.yml
  when: __driver_vm_is_driver and _driver_vm_state_is_current | default(false)
  tags: [driver, configure]

- name: End the role if the host is up to date
  ansible.builtin.meta: end_role
  when: __driver_vm_steps.values() is not any
  tags: [driver, configure]

- name: Configure Hadoop and SSH
  ansible.builtin.import_tasks: configure.yml
  tags: [driver, configure]

- name: Configure time synchronization
  ansible.builtin.import_tasks: service.yml
  when: __driver_vm_steps.time
  tags: [driver, service]

- name: Check that Hadoop and Java run
  ansible.builtin.import_tasks: health.yml
  tags: [driver, health]
