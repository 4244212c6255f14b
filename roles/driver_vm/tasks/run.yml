---
# What follows preflight and install
- name: Look
  ansible.builtin.import_tasks: look.yml
  tags: [driver, configure, service, health]

- name: Have the key pair of the deployment
  ansible.builtin.import_tasks: key.yml
  tags: [driver, configure]

- name: Compare the files of a driver that had all its software
  ansible.builtin.import_tasks: look_at_files.yml
  when: __driver_vm_is_driver and __lambdafs_complete | default(false)
  tags: [driver, configure]

- name: Leave it at that where they are what they should be
  ansible.builtin.meta: end_role
  when: __driver_vm_has_files
  tags: [driver, configure]

- name: Configure
  ansible.builtin.import_tasks: configure.yml
  tags: [driver, configure]

- name: Service
  ansible.builtin.import_tasks: service.yml
  tags: [driver, service]

- name: Health
  ansible.builtin.import_tasks: health.yml
  tags: [driver, health]
